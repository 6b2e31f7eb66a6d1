# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Headless Chromium that reaches 127.0.0.1 only."""

import os
import pathlib
import shutil

from sandbox import TooLate, process
from selenium import webdriver
from selenium.webdriver.chrome.service import Service
from selenium.webdriver.common.keys import Keys

SCREENSHOTS = pathlib.Path(__file__).resolve().parents[2] / "build/web-screenshots"
LAYOUT_FAULTS = pathlib.Path(__file__).with_name("layout.js").read_text().replace("export ", "") + "return layoutFaults()"
FLAGS = ("--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-sync",
         "--disable-component-update", "--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--accept-lang=en")
FOCUSED = """const one = document.querySelector('a:focus, button:focus:not([aria-disabled="true"])');
             return one?.ariaLabel ?? one?.textContent ?? ''"""


class Browser:
    def __init__(self) -> None:
        chromium, driver = shutil.which("chromium"), shutil.which("chromedriver")
        if not chromium or not driver:
            raise FileNotFoundError("chromium and chromedriver must be on the PATH")
        options = webdriver.ChromeOptions()
        options.binary_location = chromium
        for flag in FLAGS + (("--no-sandbox",) if os.geteuid() == 0 else ()):
            options.add_argument(flag)
        options.set_capability("goog:loggingPrefs", {"browser": "SEVERE"})
        self.driver = webdriver.Chrome(service=Service(driver), options=options)
        self.emulate()

    def emulate(self, width: int = 360, scheme: str = "dark", height: int = 780) -> None:
        self.driver.execute_cdp_cmd("Emulation.setDeviceMetricsOverride",
                                    {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": width < 600})
        self.driver.execute_cdp_cmd("Emulation.setEmulatedMedia", {"features": [{"name": "prefers-color-scheme", "value": scheme}]})
        self.width = width

    def texts(self, selector: str) -> list[str]:
        return self.driver.execute_script("return [...document.querySelectorAll(arguments[0])].map(one => one.textContent)", selector)

    def boxes(self, selector: str) -> list[dict]:
        return self.driver.execute_script(
            "return [...document.querySelectorAll(arguments[0])].map(one => one.getBoundingClientRect().toJSON())", selector)

    def focused(self) -> str:
        return self.driver.execute_script(FOCUSED)

    def wait(self, condition, what: str) -> None:
        try:
            process.wait_until(condition, process.HANG_LIMIT, what, pause=0.2)
        except TooLate as error:
            raise TooLate(f"{error}; {self.driver.current_url} shows: {self.texts('body')[0][:2000]} {self.errors()}") from error

    def see(self, selector: str, *words: str) -> None:
        """Waits for an element that has all the words."""
        self.wait(lambda: any(all(word in text for word in words) for text in self.texts(selector)), f"no {selector} has {words}")

    def gone(self, selector: str) -> None:
        self.wait(lambda: not self.texts(selector), f"{selector} is still there")

    def type(self, *keys: str) -> None:
        webdriver.ActionChains(self.driver).send_keys(*keys).perform()

    def press(self, text: str) -> None:
        """Reaches the link or button with Tab, and presses Enter."""
        def is_reached() -> bool:
            for _ in range(10):
                self.type(Keys.TAB)
                if text in self.focused():
                    return True
            return False
        self.wait(is_reached, f"Tab does not reach {text}")
        self.type(Keys.ENTER)

    def drag(self, name: str, onto: str, hint: str) -> None:
        """Moves one server's card onto another's with the mouse, and drops it when that shows the hint."""
        def card(server: str):
            return self.driver.find_element("xpath", f"//*[@data-move][div/a[text()='{server}']]")
        self.see("[data-move]", name)
        self.driver.execute_script("arguments[0].scrollIntoView({block: 'center'})", card(name))
        webdriver.ActionChains(self.driver).click_and_hold(card(name)).move_by_offset(10, 10).move_to_element(card(onto)).perform()
        self.see("[data-move]:hover", onto, hint)
        self.screenshot("dragging")
        webdriver.ActionChains(self.driver).release().perform()

    def double_click(self, selector: str) -> None:
        webdriver.ActionChains(self.driver).double_click(self.driver.find_element("css selector", selector)).perform()

    def errors(self) -> list[str]:
        """Exceptions and violations of the Content-Security-Policy since the last call."""
        return [entry["message"] for entry in self.driver.get_log("browser") if entry["source"] != "network"]

    def choose_language(self, language: str) -> None:
        """Also works while a dialog covers the footer."""
        self.driver.execute_script("const list = document.getElementById('language'); list.value = arguments[0];"
                                   "if (list.value !== document.documentElement.lang) list.dispatchEvent(new Event('change'))", language)
        self.see(f"html[lang={language}] h1")

    def layout_faults(self) -> list[str]:
        """Text that overlaps, is cut off, or wraps inside a word."""
        return self.driver.execute_script(LAYOUT_FAULTS)

    def screenshot(self, name: str) -> None:
        """Also checks that the page fits the width of the screen."""
        SCREENSHOTS.mkdir(parents=True, exist_ok=True)
        self.driver.save_screenshot(str(SCREENSHOTS / f"{name}.png"))
        assert self.driver.execute_script("return document.documentElement.scrollWidth") <= self.width, f"{name} is too wide"
