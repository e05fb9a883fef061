"""Builds articles and Beamer's slides with pdflatex, and reads the words on each page of the PDF."""

import re

from support import CAPTIONS, FIGURE_8, MARKUP, STORY, DocumentTest, columns, long_story, story

PDFLATEX = ["pdflatex", "-interaction=nonstopmode", "-halt-on-error", "a.tex"]


class LatexTest(DocumentTest):
    def pages(self):
        """Returns the words of each page of `a.pdf`. Those beyond the page's edge are left out."""
        text = self.run_tool("pdftotext", "a.pdf", "-").stdout
        return [" ".join(page.split()) for page in text.split("\f")[:-1]]

    def build_by_hand(self, markdown, *arguments):
        """Takes the route through a `.tex` file, whose log says if anything is too tall."""
        self.pandoc(markdown, "-s", "--extract-media=media", "--output", "a.tex", *arguments)
        log = self.run_tool(*PDFLATEX).stdout
        self.assertNotRegex(log, r"Overfull \\vbox|Float too large")
        return self.pages()


class Article(LatexTest):
    def test_a_tall_figure_has_one_number_and_loses_nothing(self):
        tall = story(long_story(9), "#fig:tall caption=Tall")
        compact = story(f"# print=logs\n{FIGURE_8}", "#fig:eight caption=Eight")
        self.pandoc(tall + compact + r"See \ref{fig:tall} and \ref{fig:eight}.", "-o", "a.pdf")
        pages = self.pages()
        text = " ".join(pages)
        self.assertEqual(re.findall(r"Moment(\d)", text), list("012345678"))
        self.assertIn("See 1 and 2.", text)
        self.assertIn("Figure 2: Eight", text)
        [last] = [page for page in pages if "Figure 1: Tall" in page]
        self.assertIn("Moment8", last)
        self.assertIn("accepts", last.split("Moment8")[1], "the legend follows the last step")

    def test_markup_in_a_tex_file_stays_text(self):
        block = story(STORY.replace("Alpha", MARKUP), 'caption="100% & more"')
        text = " ".join(self.build_by_hand(block))
        self.assertIn(MARKUP, text)
        self.assertIn("Figure 1: 100% & more", text)

    def test_a_tex_file_without_its_pictures_says_what_to_do(self):
        self.pandoc(story(), "-s", "--output", "a.tex")
        self.assertIn("--extract-media", self.run_tool(*PDFLATEX, status=1).stdout)


class Beamer(LatexTest):
    def slides(self, markdown, *arguments):
        """Describes each page by those of its words that the tests have written."""
        known = ["Title", "Before", "Left", *CAPTIONS, "After"]
        pages = self.build_by_hand(markdown, "--to", "beamer", *arguments)
        return [" ".join(word for word in known if word in page) for page in pages]

    def test_each_step_has_a_page_with_the_heading_and_the_text(self):
        def steps(pattern):
            return [pattern.format(caption) for caption in CAPTIONS]

        markdown = ""
        expected = []
        for body, pages in [
            (f"{story()}::: notes\nPsst\n:::", steps("Title {}")),
            (f"Before\n\n{story()}After", steps("Title Before {} After")),
            ("- Before\n" * 8 + f"\n{story()}", ["Title Before", *steps("Title {}")]),
            (columns("Left", story()), steps("Title Left {}")),
            (f"{story()}. . .\n\nAfter", [*steps("Title {}"), "Title Gamma After"]),
            (story(attributes="#fig:a caption=After"), steps("Title {} After")),
        ]:
            markdown += f"## Title\n\n{body}\n\n"
            expected += pages
        markdown += f"## Title {{.allowframebreaks}}\n\n{story()}"
        expected += steps("Title {}")
        self.assertEqual(self.slides(markdown, "-M", "aspectratio=169"), expected)

    def test_a_handout_in_another_theme_has_every_step(self):
        options = ["-V", "classoption=handout", "-V", "theme=Warsaw"]
        slides = self.slides(f"# Title\n\n{story()}", *options)
        self.assertEqual(slides, [f"Title {caption}" for caption in CAPTIONS])
