<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
    <context>
        <name>BannerRow</name>
        <message numerus="yes">
            <source>%n more</source>
            <translation>
                <numerusform>%n more</numerusform>
                <numerusform>%n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>Banners</name>
        <message numerus="yes">
            <source>%n cluster(s)</source>
            <translation>
                <numerusform>%n cluster</numerusform>
                <numerusform>%n clusters</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n server</numerusform>
                <numerusform>%n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>CheckupPart</name>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 and %n more</numerusform>
                <numerusform>%1 and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterCard</name>
        <message numerus="yes">
            <source>%n unreachable</source>
            <translation>
                <numerusform>%n unreachable</numerusform>
                <numerusform>%n unreachable</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n not replicating</source>
            <translation>
                <numerusform>%n not replicating</numerusform>
                <numerusform>%n not replicating</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n lagging</source>
            <translation>
                <numerusform>%n lagging</numerusform>
                <numerusform>%n lagging</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n in downtime</source>
            <translation>
                <numerusform>%n in downtime</numerusform>
                <numerusform>%n in downtime</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClusterTile</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n server</numerusform>
                <numerusform>%n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ClustersPage</name>
        <message numerus="yes">
            <source>%n total</source>
            <translation>
                <numerusform>%n total</numerusform>
                <numerusform>%n total</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>DowntimeDialog</name>
        <message numerus="yes">
            <source>Downtime for %n server(s)</source>
            <translation>
                <numerusform>Downtime for %n server</numerusform>
                <numerusform>Downtime for %n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ForgetDialog</name>
        <message numerus="yes">
            <source>Forget %n server(s)?</source>
            <translation>
                <numerusform>Forget %n server?</numerusform>
                <numerusform>Forget %n servers?</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>Format</name>
        <message numerus="yes">
            <source>%n day(s)</source>
            <translation>
                <numerusform>%n day</numerusform>
                <numerusform>%n days</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>MaintenanceDialog</name>
        <message numerus="yes">
            <source>Maintenance of %n server(s)</source>
            <translation>
                <numerusform>Maintenance of %n server</numerusform>
                <numerusform>Maintenance of %n servers</numerusform>
            </translation>
        </message>
        <message numerus="yes">
            <source>%n of them in maintenance now</source>
            <translation>
                <numerusform>%n of them in maintenance now</numerusform>
                <numerusform>%n of them in maintenance now</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>Notices</name>
        <message numerus="yes">
            <source>%n new failure(s)</source>
            <translation>
                <numerusform>%n new failure</numerusform>
                <numerusform>%n new failures</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PoolsPart</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n server</numerusform>
                <numerusform>%n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PresentDowntimes</name>
        <message numerus="yes">
            <source>and %n more</source>
            <translation>
                <numerusform>and %n more</numerusform>
                <numerusform>and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ProblemsButton</name>
        <message numerus="yes">
            <source>%n problem(s)</source>
            <translation>
                <numerusform>%n problem</numerusform>
                <numerusform>%n problems</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PromotionDialog</name>
        <message numerus="yes">
            <source>Promotion rule of %n server(s)</source>
            <translation>
                <numerusform>Promotion rule of %n server</numerusform>
                <numerusform>Promotion rule of %n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>PurgeDialog</name>
        <message numerus="yes">
            <source>%n day(s)…</source>
            <translation>
                <numerusform>%n day…</numerusform>
                <numerusform>%n days…</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>RefusalNotes</name>
        <message numerus="yes">
            <source>%1 and %n more</source>
            <translation>
                <numerusform>%1 and %n more</numerusform>
                <numerusform>%1 and %n more</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ServerActions</name>
        <message numerus="yes">
            <source>%n server(s) selected</source>
            <translation>
                <numerusform>%n server selected</numerusform>
                <numerusform>%n servers selected</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ServerMarksList</name>
        <message numerus="yes">
            <source>%n errant transaction(s)</source>
            <translation>
                <numerusform>%n errant transaction</numerusform>
                <numerusform>%n errant transactions</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>ServerMenu</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n server</numerusform>
                <numerusform>%n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TagsDialog</name>
        <message numerus="yes">
            <source>Tags of %n server(s)</source>
            <translation>
                <numerusform>Tags of %n server</numerusform>
                <numerusform>Tags of %n servers</numerusform>
            </translation>
        </message>
    </context>
    <context>
        <name>TopologyPage</name>
        <message numerus="yes">
            <source>%n server(s)</source>
            <translation>
                <numerusform>%n server</numerusform>
                <numerusform>%n servers</numerusform>
            </translation>
        </message>
    </context>
</TS>
