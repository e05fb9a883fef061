//! Draws a story for a built page.
//!
//! The story is a list of frames, each with its picture at two widths and all its words. A step with questions has
//! two: one of the class `raft-asking`, which gives nothing away, and one with the answers. Paper has panels of its
//! own, because a long step scrolls on a screen and wraps on paper.

use raftarium_sentence::{Join, Text, sentence};

use super::html::{NARROW, WIDE, div, page_colours, plain};
use super::{Block, Locale, PAPER_WIDTH};
use crate::story::{
    Painter, PerformedStep, PictureOptions, ScreenQuestion, ScreenStep, StoryPerformance,
};

/// Each step adds some tens of kilobytes to its page.
const STEPS_MAX: usize = 200;

/// One stop of the stepper. Each pair has the wide and the narrow version.
struct Frame<'a> {
    number: usize,
    drawn: [&'a ScreenStep; 2],
    legends: [String; 2],
    questions: &'a [ScreenQuestion],
    is_asking: bool,
    narration: Text,
}

pub(super) fn draw(
    block: &Block,
    story: &StoryPerformance,
    locale: Locale,
) -> Result<String, Text> {
    let (options, steps) = (&block.options, block.steps_in(story));
    let stop = story.error.as_ref().map(|error| {
        let line = block
            .text
            .lines()
            .nth(error.line.saturating_sub(1))
            .unwrap_or_default();
        let reason = locale.html(&sentence!(stops, reason = error.text));
        div("raft-stop", &(div("raft-line", &plain(line)) + &reason))
    });
    let stop = stop.unwrap_or_default();
    if steps.is_empty() {
        return Ok(stop);
    }
    if steps.len() > STEPS_MAX {
        return Err(sentence!(too_many_steps, most = STEPS_MAX));
    }
    let widths = [WIDE, NARROW].map(|width| PictureOptions {
        answers: true,
        colours: page_colours(),
        ..options.at_width(width, locale.code)
    });
    let painters = widths
        .each_ref()
        .map(|options| Painter::new(story, options, locale.translate));
    let screens = painters.each_ref().map(Painter::screen);
    let (mut frames, mut legends) = (Vec::new(), screens.each_ref().map(|it| it.legend.clone()));
    for position in steps.clone().rev() {
        let drawn = screens.each_ref().map(|screen| &screen.steps[position]);
        let (number, questions) = (position + 1, &drawn[0].questions[..]);
        let narration = narration_of(&story.steps[position]);
        frames.push(Frame {
            number,
            drawn,
            legends: legends.clone(),
            questions,
            is_asking: false,
            narration,
        });
        if let [Some(wide), Some(narrow)] = drawn.map(|step| &step.unanswered)
            && !options.shows_answers()
        {
            frames.push(Frame {
                number,
                drawn: [&wide.step, &narrow.step],
                legends: [wide.legend.clone(), narrow.legend.clone()],
                questions,
                is_asking: true,
                narration: Text::list(Join::Sentences, &wide.narration),
            });
            // The whole legend would show the earlier frames what happens here and later.
            legends = painters
                .each_ref()
                .map(|painter| painter.inline_legend(position));
        }
    }
    frames.reverse();
    let first_step = options.step.unwrap_or(1).min(steps.end);
    let current = frames.partition_point(|frame| frame.number < first_step);
    let drawn = frames.iter().enumerate().map(|(place, frame)| {
        let ending = if place + 1 == frames.len() { &stop } else { "" };
        frame.html(place == current, steps.end, ending, locale)
    });
    let rules = story.rules.iter().map(|rule| {
        div(
            if rule.is_bug {
                "raft-rule raft-bad"
            } else {
                "raft-rule"
            },
            &locale.html(&rule.note()),
        )
    });
    let screen = [
        rules.collect(),
        div("raft-frames", &drawn.collect::<String>()),
        controls(&frames, locale),
    ]
    .concat();

    let on_paper = options.at_width(
        options.width.unwrap_or(PAPER_WIDTH).min(PAPER_WIDTH),
        locale.code,
    );
    let panels = Painter::new(story, &on_paper, locale.translate).panels()?;
    Ok(format!(
        "<div class=\"raft-screen\" role=\"group\" tabindex=\"-1\" data-motion=\"ended\" aria-label=\"{}\">{screen}</div>{}",
        locale.html(&sentence!(story)),
        div(
            "raft-paper",
            &panels
                .iter()
                .map(|panel| panel.trim_end())
                .collect::<String>()
        ),
    ))
}

fn narration_of(step: &PerformedStep) -> Text {
    let told = step.events.iter().flat_map(|event| {
        event
            .sentences
            .iter()
            .chain(event.harm.as_ref().map(|harm| &harm.text))
    });
    Text::list(Join::Sentences, told.chain(&step.waiting))
}

fn controls(frames: &[Frame], locale: Locale) -> String {
    let tools = locale.button("narration", &sentence!(narration))
        + &locale.button("live", &sentence!(take_over));
    let mut moves = Vec::new();
    if frames.iter().any(|frame| frame.drawn[0].columns > 0) {
        let labels = [
            ("ended", sentence!(again)),
            ("playing", sentence!(pause)),
            ("paused", sentence!(resume)),
        ];
        let labels = labels.map(|(motion, label)| {
            format!(
                "<span data-while=\"{motion}\">{}</span>",
                locale.html(&label)
            )
        });
        moves.push(format!(
            "<button type=\"button\" data-do=\"play\">{}</button>",
            labels.concat()
        ));
    }
    if frames.len() > 1 {
        moves.push(
            locale.button("back", &sentence!(back)) + &locale.button("next", &sentence!(next)),
        );
    }
    div(
        "raft-controls",
        &(div("raft-tools", &tools) + &div("raft-moves", &moves.concat())),
    )
}

impl Frame<'_> {
    fn html(&self, is_current: bool, steps: usize, ending: &str, locale: Locale) -> String {
        let (step, number) = (self.drawn[0], self.number);
        let picture =
            |class, at: usize| div(class, &(self.drawn[at].picture.clone() + &self.legends[at]));
        let words = [
            div(
                "raft-count",
                &locale.html(&sentence!(step, step = number, steps)),
            ),
            div("raft-caption", &step.caption),
            div("raft-warning", &plain(&step.warning)),
            self.questions
                .iter()
                .map(|question| self.question(question, locale))
                .collect(),
            ending.into(),
        ];
        let mut parts = vec![
            picture("raft-wide", 0),
            picture("raft-narrow", 1),
            div("raft-words", &words.concat()),
            div("raft-narration", &locale.html(&self.narration)),
            div("raft-unseen", &plain(&step.description)),
        ];
        if self.is_asking {
            // Without scripts, the style sheet hides the later frames until this is open.
            parts.push(format!(
                "<details><summary>{}</summary></details>",
                locale.html(&sentence!(show_answers))
            ));
        }
        let asking = if self.is_asking { " raft-asking" } else { "" };
        let current = if is_current { " raft-current" } else { "" };
        format!(
            "<div class=\"raft-frame{asking}{current}\" data-step=\"{number}\">{}</div>",
            parts.concat()
        )
    }

    fn question(&self, question: &ScreenQuestion, locale: Locale) -> String {
        let below = if self.is_asking {
            let choices = [
                ("yes", sentence!(yes)),
                ("no", sentence!(no)),
                ("skip", sentence!(skip)),
            ];
            div(
                "raft-choices",
                &choices
                    .map(|(guess, label)| locale.button(guess, &label))
                    .concat(),
            )
        } else {
            let verdicts = [("yes", true), ("no", false)].map(|(guess, value)| {
                let (class, text) = if value == question.answer {
                    ("raft-good", sentence!(correct))
                } else {
                    ("raft-bad", sentence!(wrong))
                };
                format!(
                    "<span class=\"{class}\" data-after=\"{guess}\">{}</span>",
                    locale.html(&text)
                )
            });
            format!(
                "{} <span class=\"raft-verdict\">{}</span>",
                plain(&question.explanation),
                verdicts.concat()
            )
        };
        format!(
            "<fieldset class=\"raft-question\"><legend>{}</legend>{below}</fieldset>",
            question.prompt
        )
    }
}
