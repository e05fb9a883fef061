//! Draws a block as SVG files with alternative text.

use std::fmt::Write as _;

use raftarium_sentence::{Join, Text, sentence};

use super::block::Content;
use super::{Block, Locale, Severity};
use crate::figure::{self, Answers, Table, words};
use crate::story::{Painter, PictureOptions, StoryPerformance, StoryView};
use crate::svg::Colours;
use crate::text::printable::one_line;

/// A picture for a host that runs no scripts.
pub struct Image {
    /// The contents of the file.
    pub svg: String,
    /// One line of plain text for readers who can't see it.
    pub alt: String,
}

impl Block<'_> {
    /// Returns one picture, which turns dark on a dark page unless the author has chosen a theme.
    pub fn image(&mut self, locale: Locale) -> Option<Image> {
        let mut options = self
            .options
            .at_width(self.options.picture.width, locale.code);
        let style = self
            .options
            .theme
            .is_none()
            .then(|| dark_style(&mut options.colours));
        let mut image = self.images(&options, locale, false)?.pop()?;
        let root_end = image.svg.rfind("</")?;
        image.svg.insert_str(root_end, &style.unwrap_or_default());
        Some(image)
    }

    /// Returns a picture for each step, so that pages can break between them. The author's own width wins.
    pub fn panels(&mut self, width: i32, locale: Locale) -> Option<Vec<Image>> {
        let options = self
            .options
            .at_width(self.options.width.unwrap_or(width), locale.code);
        // Compact panels share their rows.
        self.images(&options, locale, options.view == StoryView::Lifelines)
    }

    fn images(
        &mut self,
        options: &PictureOptions,
        locale: Locale,
        is_divided: bool,
    ) -> Option<Vec<Image>> {
        let story = match &self.content {
            Content::Faulty => return None,
            Content::Table(table, answers) => {
                return Some(vec![table_image(table, answers, options, locale)]);
            }
            Content::Story(story) => story,
        };
        let images = story_images(story, options, locale, is_divided);
        let mut before_the_last = story.steps[self.steps_in(story)].iter().rev().skip(1);
        if let Some(step) =
            before_the_last.rfind(|step| !options.answers && !step.questions.is_empty())
        {
            let message = "The picture ends at this question. For the later steps, begin the block with `# answers`.";
            self.note(step.last_line, Severity::Warning, message);
        }
        self.or_noted(images)
    }
}

fn story_images(
    story: &StoryPerformance,
    options: &PictureOptions,
    locale: Locale,
    is_divided: bool,
) -> Result<Vec<Image>, Text> {
    let painter = Painter::new(story, options, locale.translate);
    let mut texts = painter.alternative_texts();
    let stop = story
        .error
        .as_ref()
        .map(|error| sentence!(stops, reason = error.text));
    let image = |svg, text: &Text| Image {
        svg,
        alt: one_line(&(locale.translate)(text)),
    };
    if is_divided {
        texts.push(stop.unwrap_or_else(|| sentence!(legend)));
        let panels = painter.panels()?.into_iter().zip(&texts);
        return Ok(panels.map(|(svg, text)| image(svg, text)).collect());
    }
    let steps = Text::list(Join::Sentences, texts.into_iter().chain(stop));
    Ok(vec![image(painter.file()?, &sentence!(story_told, steps))])
}

fn table_image(
    table: &Table,
    answers: &Answers,
    options: &PictureOptions,
    locale: Locale,
) -> Image {
    let answers = options.answers.then_some(answers);
    // The last paragraph has only the assumptions.
    let findings = answers
        .into_iter()
        .flat_map(|it| words::paragraphs(table, it).into_iter().take(3));
    Image {
        svg: figure::svg(
            table,
            answers,
            &options.colours,
            locale.code,
            locale.translate,
        ),
        alt: one_line(&(locale.translate)(
            &described(table).then(Text::list(Join::Sentences, findings)),
        )),
    }
}

/// Returns a table's logs as a sentence.
pub(super) fn described(table: &Table) -> Text {
    sentence!(
        table_told,
        logs = Text::list(Join::Clauses, table.to_string().lines())
    )
}

/// Returns a style sheet that exchanges each of these light colours for its dark one. Programs without media
/// queries, such as converters to PDF, keep the light ones.
fn dark_style(light: &mut Colours) -> String {
    // A term's line may have the light colour of its area, which stays the same in the dark. Selectors
    // distinguish the two by their case.
    for term in &mut light.terms {
        term.edge.make_ascii_uppercase();
    }
    let mut rules = String::new();
    for ((_, light), (_, dark)) in light.themed().zip(Colours::of(true).themed()) {
        for paint in ["fill", "stroke"] {
            write!(rules, "[{paint}='{light}']{{{paint}:{dark}}}").expect("it is a string");
        }
    }
    format!("<style>@media screen and (prefers-color-scheme:dark){{{rules}}}</style>")
}
