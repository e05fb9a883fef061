//! Stories. Each call keeps no state and does a bounded amount of work, so it runs in the page itself.

use js_sys::{Error, Function, Reflect};
use raftarium_figures::blocks::{
    BlockOptions, Locale, PAPER_WIDTH, controls, legend_before, printed_pictures,
};
use raftarium_figures::story::{
    self, Bugs, Hidden, Layout, Painter, PictureOptions, ScreenStep, SlideArea, SlidePaging,
    StoryView,
};
use raftarium_runs::link::LinkError;
use raftarium_runs::svg::Colours;
use raftarium_sentence::Text;
use serde::Serialize;
use serde_wasm_bindgen::to_value;
use wasm_bindgen::prelude::*;

use crate::json::take;

fn bugs(is_mended: bool) -> Bugs {
    if is_mended { Bugs::Off } else { Bugs::On }
}

/// Calls the page's function for a text. If that fails, the text stays English.
pub(crate) fn translated(translate: &Function, text: &Text) -> String {
    to_value(text)
        .ok()
        .and_then(|text| translate.call1(&JsValue::NULL, &text).ok()?.as_string())
        .unwrap_or_else(|| text.english())
}

/// Makes an error with the field `text`, which the page translates.
fn link_error(cause: &LinkError) -> JsValue {
    let error = Error::new(&cause.to_string());
    if let Ok(text) = to_value(&cause.text()) {
        // If this fails, the page shows the English message.
        let _ = Reflect::set(&error, &"text".into(), &text);
    }
    error.into()
}

/// Performs a story; if it is mended, without its bugs. A mistake is returned as data.
///
/// # Errors
/// If the result can't be passed to JavaScript.
#[wasm_bindgen(js_name = performStory, unchecked_return_type = "StoryPerformance")]
pub fn perform_story(text: &str, is_mended: bool) -> Result<JsValue, JsError> {
    Ok(to_value(&story::perform(text, bugs(is_mended)))?)
}

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
export interface StoryOptions {
    range?: [number, number] | undefined;
    width?: number | undefined;
    step?: number | undefined;
    theme?: "light" | "dark" | undefined;
    language?: string | undefined;
    view: StoryView;
    print_view?: StoryView | undefined;
    hide: Hidden;
    is_slide: boolean;
    answers: boolean;
    warnings: string[];
}
export interface PlayerMarkup extends ScreenPictures {
    asked: string[];
    answered: string[];
    playback: string;
    back_and_next: string;
    tools: string;
}
export interface PlayerSlide {
    step: number;
    is_unanswered: boolean;
    svg: string;
    alt: string;
    warning?: string | undefined;
}
"#;

/// The parts of [`BlockOptions`] that the tag uses. The range lies within the story.
#[derive(Serialize)]
struct StoryOptions {
    range: Option<(usize, usize)>,
    width: Option<i32>,
    step: Option<usize>,
    theme: Option<String>,
    language: Option<String>,
    view: &'static str,
    print_view: Option<&'static str>,
    hide: Hidden,
    is_slide: bool,
    answers: bool,
    warnings: Vec<String>,
}

/// The pictures of a story, and its [`controls`] as HTML. `asked` and `answered` have an item for each step.
#[derive(Serialize)]
struct PlayerMarkup {
    steps: Vec<ScreenStep>,
    legend: String,
    asked: Vec<String>,
    answered: Vec<String>,
    playback: String,
    back_and_next: String,
    tools: String,
}

/// The picture of a step for `layout=slide`.
#[derive(Serialize)]
struct PlayerSlide {
    /// The number of the step, from 1.
    step: usize,
    is_unanswered: bool,
    svg: String,
    alt: String,
    /// An English sentence for the author, if the step is too large for its slide.
    warning: Option<String>,
}

/// Reads the options of a story with this many steps, from its first line and its tag's attributes.
///
/// # Errors
/// If the result can't be passed to JavaScript.
#[wasm_bindgen(js_name = storyOptions, unchecked_return_type = "StoryOptions")]
pub fn story_options(
    text: &str,
    step_count: usize,
    names: Vec<String>,
    values: Vec<String>,
) -> Result<JsValue, JsError> {
    let attributes: Vec<_> = names.into_iter().zip(values).collect();
    let mut options = BlockOptions::read(text, &attributes);
    options.check_range(step_count);
    let shown = options.shown_steps(step_count);
    Ok(to_value(&StoryOptions {
        range: options
            .picture
            .range
            .is_some()
            .then_some((shown.start + 1, shown.end)),
        view: view_name(options.picture.view),
        print_view: options.print_view.map(view_name),
        hide: options.picture.hide,
        is_slide: options.layout == Some(Layout::Slide),
        answers: options.shows_answers(),
        width: options.width,
        step: options.step,
        theme: options.theme,
        language: options.language,
        warnings: options.warnings,
    })?)
}

fn view_name(view: StoryView) -> &'static str {
    match view {
        StoryView::Lifelines => "lifelines",
        StoryView::Logs => "logs",
    }
}

/// Returns the markup with which the page plays a story.
///
/// # Errors
/// If the options are malformed.
#[wasm_bindgen(js_name = storyOnScreen, unchecked_return_type = "PlayerMarkup")]
pub fn story_on_screen(
    text: &str,
    is_mended: bool,
    #[wasm_bindgen(unchecked_param_type = "PictureOptions")] options: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "(text: Text) => string")] translate: &Function,
) -> Result<JsValue, JsError> {
    let options: PictureOptions = take(options)?;
    let pictures = painted(text, is_mended, &options, translate, |painter| {
        Ok(painter.screen())
    })?;
    let locale = Locale {
        code: &options.language,
        translate: &|text| translated(translate, text),
    };
    let mut asked = Vec::new();
    let mut answered = Vec::new();
    for step in &pictures.steps {
        asked.push(controls::asked(&step.questions, locale).into_markup());
        answered.push(controls::answered(&step.questions, locale).into_markup());
    }
    Ok(to_value(&PlayerMarkup {
        steps: pictures.steps,
        legend: pictures.legend,
        asked,
        answered,
        playback: controls::playback(locale).into_markup(),
        back_and_next: controls::back_and_next(locale).into_markup(),
        tools: controls::tools(locale).into_markup(),
    })?)
}

/// Returns the legend for the steps before an open question, whose step has this position from 0.
///
/// # Errors
/// If the options are malformed.
#[wasm_bindgen(js_name = storyLegendBefore)]
pub fn story_legend_before(
    text: &str,
    is_mended: bool,
    #[wasm_bindgen(unchecked_param_type = "PictureOptions")] options: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "(text: Text) => string")] translate: &Function,
    position: usize,
) -> Result<String, JsError> {
    painted(text, is_mended, &take(options)?, translate, |painter| {
        Ok(legend_before(&painter, position).into_markup())
    })
}

/// Returns a slide of this size for each step. A step with questions has two, unless the options have `answers`.
///
/// # Errors
/// If the options are malformed, or the pictures would be too large.
#[wasm_bindgen(js_name = storySlides, unchecked_return_type = "PlayerSlide[]")]
pub fn story_slides(
    text: &str,
    is_mended: bool,
    #[wasm_bindgen(unchecked_param_type = "PictureOptions")] options: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "(text: Text) => string")] translate: &Function,
    width: i32,
    height: i32,
) -> Result<JsValue, JsError> {
    let story = story::perform(text, bugs(is_mended));
    let translate = |text: &Text| translated(translate, text);
    let area = SlideArea { width, height };
    let painted = Painter::slides(
        &story,
        &take::<PictureOptions>(options)?.for_deck(),
        &translate,
        area,
        SlidePaging::OnePerStep,
    )
    .map_err(|reason| JsError::new(&translate(&reason)))?;
    let mut slides = Vec::new();
    for slide in painted.slides {
        let warning = painted
            .warnings
            .iter()
            .find(|warning| warning.step == slide.step);
        slides.push(PlayerSlide {
            step: slide.step + 1,
            is_unanswered: slide.is_unanswered,
            svg: slide.svg,
            alt: slide.alt,
            warning: warning.map(|warning| warning.text.english()),
        });
    }
    Ok(to_value(&slides)?)
}

/// Returns the SVG pictures for print, with the captions and the legend.
///
/// # Errors
/// If the options are malformed, or the pictures would be too large.
#[wasm_bindgen(js_name = storyPanels)]
pub fn story_panels(
    text: &str,
    is_mended: bool,
    #[wasm_bindgen(unchecked_param_type = "PictureOptions")] options: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "(text: Text) => string")] translate: &Function,
    is_dark: bool,
) -> Result<Vec<String>, JsError> {
    let mut options = on_paper(options, is_dark)?;
    options.width = options.width.min(PAPER_WIDTH);
    let story = story::perform(text, bugs(is_mended));
    let translate = |text: &Text| translated(translate, text);
    printed_pictures(&story, &options, &translate)
        .map_err(|reason| JsError::new(&translate(&reason)))
}

/// Returns one SVG file with a panel for each step.
///
/// # Errors
/// If the options are malformed, or the file would be too large.
#[wasm_bindgen(js_name = storySvg)]
pub fn story_svg(
    text: &str,
    is_mended: bool,
    #[wasm_bindgen(unchecked_param_type = "PictureOptions")] options: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "(text: Text) => string")] translate: &Function,
    is_dark: bool,
) -> Result<String, JsError> {
    let options = on_paper(options, is_dark)?;
    painted(text, is_mended, &options, translate, |painter| {
        painter.file()
    })
}

/// Paper and files have the colours of the command line, whatever the page has.
fn on_paper(options: &JsValue, is_dark: bool) -> Result<PictureOptions, JsError> {
    Ok(PictureOptions {
        colours: Colours::of(is_dark),
        ..take(options)?
    })
}

fn painted<T>(
    text: &str,
    is_mended: bool,
    options: &PictureOptions,
    translate: &Function,
    draw: impl FnOnce(Painter) -> Result<T, Text>,
) -> Result<T, JsError> {
    let story = story::perform(text, bugs(is_mended));
    let translate = |text: &Text| translated(translate, text);
    draw(Painter::new(&story, options, &translate))
        .map_err(|reason| JsError::new(&translate(&reason)))
}

/// Returns the ways to continue the last line of a story. Each is that line with one more name or phrase.
#[wasm_bindgen(js_name = storyCompletions)]
pub fn story_completions(text: &str) -> Vec<String> {
    story::completions(text)
}

/// Returns a recording, as JSON, that opens as a live cluster after this many steps.
///
/// # Errors
/// If the story has no cluster.
#[wasm_bindgen(js_name = takeOverStory)]
pub fn take_over_story(text: &str, is_mended: bool, steps: usize) -> Result<String, JsError> {
    Ok(story::take_over(text, bugs(is_mended), steps)?.to_json())
}

/// Returns the text of a story or a table from a file, which may hold its link.
///
/// # Errors
/// If the link is damaged or too new.
#[wasm_bindgen(js_name = unpackedFigure)]
pub fn unpacked_figure(text: &str) -> Result<String, JsValue> {
    story::unpacked(text).map_err(|error| link_error(&error))
}

/// True if the text has a caption or an event, and so is more than a table.
#[wasm_bindgen(js_name = isStory)]
pub fn is_story(text: &str) -> bool {
    story::is_story(text)
}

/// Returns the fragment `story.1.…` that carries a text, without the `#`.
///
/// # Errors
/// If the text is too long for a link.
#[wasm_bindgen(js_name = storyLink)]
pub fn story_link(text: &str) -> Result<String, JsValue> {
    story::link(text).map_err(|error| link_error(&error))
}

/// Returns the text in an address or a fragment.
///
/// # Errors
/// If the link is damaged or too new.
#[wasm_bindgen(js_name = openStoryLink)]
pub fn open_story_link(address: &str) -> Result<String, JsValue> {
    story::open(address).map_err(|error| link_error(&error))
}
