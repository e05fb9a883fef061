"""Looks into the files that pandoc writes without LaTeX, and at the warnings that reach the author."""

import json
import re
from xml.etree import ElementTree
from zipfile import ZipFile

from support import CAPTIONS, PANDOC, REPOSITORY, STORY, DocumentTest, columns, long_story, story

EMBED = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}embed"
# Office measures in 914,400ths of an inch. The text of pandoc's page is 9 inches high.
PAGE_HEIGHT = 9 * 914_400


def pictures_in(archive, folder, name):
    """Returns the bytes of each picture that one XML file of a pptx or docx shows."""
    links = ElementTree.fromstring(archive.read(f"{folder}/_rels/{name}.rels"))
    targets = {link.get("Id"): link.get("Target") for link in links}
    root = folder.split("/")[0]
    shown = ElementTree.fromstring(archive.read(f"{folder}/{name}")).iterfind(".//{*}blip")
    files = [targets[picture.get(EMBED)].removeprefix("../") for picture in shown]
    return [archive.read(f"{root}/{file}") for file in files]


def slides_of(file):
    """Describes each slide by its words and by the caption of its picture, as in `Title [Alpha]`."""
    slides = []
    with ZipFile(file) as archive:
        while (name := f"ppt/slides/slide{len(slides) + 1}.xml") in archive.namelist():
            slide = ElementTree.fromstring(archive.read(name))
            words = [text.text for text in slide.iterfind(".//{*}t")]
            for picture in slide.iterfind(".//{*}pic//{*}cNvPr"):
                words += [f"[{caption}]" for caption in CAPTIONS if caption in picture.get("descr")]
            slides.append(" ".join(words))
    return slides


def steps(words):
    return [f"{words} [{caption}]".strip() for caption in CAPTIONS]


class PowerPoint(DocumentTest):
    def slides(self, markdown, *arguments):
        self.pandoc(markdown, "--output", "a.pptx", *arguments)
        return slides_of(self.folder / "a.pptx")

    def test_each_step_has_its_own_picture_with_the_heading_and_the_notes(self):
        self.assertEqual(self.slides(f"## T\n\n{story()}::: notes\nPsst\n:::\n"), steps("T"))
        pictures = set()
        with ZipFile(self.folder / "a.pptx") as archive:
            for number in [1, 2, 3]:
                [picture] = pictures_in(archive, "ppt/slides", f"slide{number}.xml")
                self.assertTrue(picture.startswith(b"\x89PNG"))
                pictures.add(picture)
                self.assertIn(b"Psst", archive.read(f"ppt/notesSlides/notesSlide{number}.xml"))
        self.assertEqual(len(pictures), 3)

    def test_no_text_or_picture_is_lost_wherever_the_block_is(self):
        in_list = "- Item\n\n  " + story().replace("\n", "\n  ")
        for body, expected in [
            (f"Before\n\n{story()}After", ["T Before", *steps("T"), "T After"]),
            (f"::: box\n{story()}After\n:::", [*steps("T"), "T After"]),
            ("Who wins?\n\n```raft-logs\nAlpha: 1\n```", ["T Who wins? [Alpha]"]),
            (in_list, ["T Item", *steps("T")]),
            (columns("Left", story() + "Below"), steps("T Left Below")),
            (story(attributes="caption=Vote"), steps("T Vote")),
        ]:
            with self.subTest(body):
                self.assertEqual(self.slides(f"## T\n\n{body}\n"), expected)

    def test_the_heading_is_repeated_at_any_slide_level(self):
        self.assertEqual(self.slides(story()), steps(""))
        self.assertEqual(self.slides(f"# T\n\n{story()}"), steps("T"))
        self.assertEqual(self.slides(f"# T\n\n{story()}", "--slide-level=0"), steps("T"))
        self.assertEqual(self.slides(f"# A\n\n### T\n\n{story()}"), ["A", *steps("T")])
        slides = self.slides(f"# A\n\nText\n\n## T\n\n{story()}", "--slide-level=2")
        self.assertEqual(slides, ["A", "Text", *steps("T")])

    def test_a_question_gets_a_slide_before_its_answer(self):
        text = STORY.replace("> Alpha\n", "> Alpha\n? A leads\n")
        self.assertEqual(len(self.slides(story(text))), 4)
        self.assertEqual(len(self.slides(story("# answers\n" + text))), 3)


class Word(DocumentTest):
    def test_a_tall_figure_has_every_step_in_a_picture_that_fits_the_page(self):
        self.pandoc(story(long_story(9), "#fig:a caption=Vote"), "--output", "a.docx")
        with ZipFile(self.folder / "a.docx") as archive:
            pictures = pictures_in(archive, "word", "document.xml")
            markup = archive.read("word/document.xml").decode()
        self.assertGreater(len(set(pictures)), 1)
        self.assertTrue(all(picture.startswith(b"\x89PNG") for picture in pictures))
        self.assertEqual(re.findall(r"Moment(\d)", markup), list("012345678"))
        self.assertIn('w:name="fig:a"', markup)
        document = ElementTree.fromstring(markup)
        self.assertEqual([text.text for text in document.iterfind(".//{*}t")], ["Vote"])
        for size in document.iterfind(".//{*}extent"):
            self.assertLess(int(size.get("cy")), PAGE_HEIGHT)


class OtherFormats(DocumentTest):
    def pictures(self, name, extension):
        self.pandoc(story(), "--output", name)
        with ZipFile(self.folder / name) as archive:
            files = [file for file in archive.namelist() if extension in file]
            return [archive.read(file) for file in files if "thumbnail" not in file]

    def test_odt_has_the_pictures_of_docx(self):
        self.assertCountEqual(self.pictures("a.odt", ".png"), self.pictures("a.docx", ".png"))

    def test_epub_holds_every_step(self):
        pictures = b"".join(self.pictures("a.epub", ".svg")).decode()
        for caption in CAPTIONS:
            self.assertIn(caption, pictures)

    def test_markdown_names_files(self):
        result = self.pandoc(story(), "--to", "gfm")
        self.assertIn("raftarium_files", result.stderr)
        files = re.findall(r"raftarium_files/\w+\.svg", result.stdout)
        self.assertIn("Gamma", (self.folder / files[-1]).read_text(encoding="utf-8"))

    def test_typst_needs_no_other_file(self):
        if "typst" not in self.run_tool(PANDOC, "--list-output-formats").stdout:
            self.skipTest("pandoc 2 cannot write Typst")
        result = self.pandoc(story(STORY.replace("Gamma", 'Gamma")')), "--to", "typst")
        self.assertIn('Gamma\\")', result.stdout)
        self.assertEqual((result.stderr, list(self.folder.iterdir())), ("", []))

    def test_a_narrow_story_in_an_html_deck_is_drawn_for_its_width(self):
        html = self.pandoc(story(attributes="width=600"), "--to", "revealjs").stdout
        width = re.search(r'<svg[^>]* width="(\d+)"', html)[1]
        self.assertLessEqual(int(width), 600)

    def test_html_keeps_the_id_the_caption_and_the_width(self):
        html = self.pandoc(story(attributes='#fig:a caption="a<b" width=50%')).stdout
        self.assertRegex(html, r'id="fig:a"\s+style="width:50%')
        self.assertRegex(html, r"<figcaption>\s*a&lt;b")


class Warnings(DocumentTest):
    def test_the_filter_warns_of_the_same_things_as_the_other_adapters(self):
        cases = REPOSITORY / "tests/commands_and_files/notes/ignored.json"
        for case in json.loads(cases.read_text(encoding="utf-8")):
            with self.subTest(case["about"]):
                self.assertIn(case["warning"], self.pandoc(case["markdown"]).stderr)

    def test_an_example_gets_no_warning(self):
        markdown = f"Write `raft-story` or `{{.raft-logs #a width=300}}`.\n\n````md\n{story()}````"
        self.assertEqual(self.pandoc(markdown).stderr, "")

    def test_a_block_in_an_unknown_box_gets_a_warning(self):
        indented = f"!!! note\n\n{story()}".replace("\n", "\n    ")
        for markdown in [f"````{{note}}\n{story().strip()}\n````\n", indented]:
            self.assertIn("the box around it", self.pandoc(markdown).stderr)

    def test_a_missing_converter_is_named(self):
        result = self.pandoc(story(), "--output", "a.pptx", env={"PATH": str(self.folder)})
        self.assertIn("rsvg-convert is missing", result.stderr)
        self.assertEqual(slides_of(self.folder / "a.pptx"), steps(""))

    def test_a_step_that_cannot_fit_its_slide_is_named(self):
        crowded = story("replicas: A B C D E F G H I\nA wins\n> " + "Long words. " * 30 + "\n")
        self.assertIn("block 1:3: warning: ", self.pandoc(crowded, "--output", "a.pptx").stderr)

    def test_a_story_in_an_html_deck_is_drawn_for_the_room_that_is_left(self):
        bullets = "- Item\n" * 6 + "\n"
        for slide, is_crowded in [
            (f"- Item\n\n{story()}", False),
            (f"{story()}::: notes\n{bullets}:::\n\n## Next\n\n{bullets}", False),
            (f'{story()}<aside class="notes">\n\n{bullets}</aside>\n', False),
            (f'<aside class="notes">\n\nHush\n\n</aside>\n\n{bullets}{story()}', True),
            (f"{story()}::: notes\n{story() * 2}:::\n", False),
            (f"::: r-stack\n{story() * 3}:::\n", False),
            (f"![](icon.png){{height=20px}} ![](icon.png){{width=5mm}}\n\n{story()}", False),
            ("![](icon.png){height=1em} ![](icon.png){width=3%} " * 4 + f"\n\n{story()}", False),
            (f"::: fragment\n::: r-stack\n{story() * 3}:::\n:::\n", False),
            (f"::: r-stack\nShort\n\n{bullets}:::\n\n{story()}", True),
            (f'{story()}<aside class="sidenotes">\n\n{bullets}</aside>\n', True),
            (f"![](photo.png)\n\n{story()}", True),
            (bullets + story(), True),
            (columns("Left", bullets + story()), True),
        ]:
            with self.subTest(slide):
                warnings = self.pandoc(f"## T\n\n{slide}", "--to", "revealjs").stderr
                self.assertEqual("warning" in warnings, is_crowded, warnings)

    def test_columns_with_a_story_share_the_width_that_is_left(self):
        plain = columns("Left", story())
        for slide, expected in [
            (plain, ["50", "50"]),
            (plain.replace("::: column\n", "::: {.column width=30%}\n", 1), ["30", "70"]),
            (columns("Left", "Right"), []),
        ]:
            with self.subTest(slide):
                html = self.pandoc(f"## T\n\n{slide}", "--to", "revealjs").stdout
                self.assertEqual(
                    re.findall(r'class="column"\s+style="width:(\d+)%', html), expected
                )

    def test_a_table_with_tabs_names_the_flag_that_keeps_them(self):
        table = "```raft-logs\n\t1\t2\nServer 1\t1\t1\nServer 2\t1\t\n```\n"
        filter_failed = 83
        self.assertIn("--preserve-tabs", self.pandoc(table, status=filter_failed).stderr)
        self.pandoc(table, "--preserve-tabs")
