//! Tests the data between the painter's steps. `tests/authoring/stories/picture.rs` tests the finished pictures.

use raftarium_sentence::Text;

use super::content::outline::{FixedLabels, Outline};
use super::content::signs::Sign;
use super::layout::grid::Grid;
use super::sizes::Sizes;
use super::{Painter, PictureOptions, content};
use crate::story::{Bugs, perform};

/// Checks the values that the module comments of `content`, `layout` and `markup` quote.
#[test]
fn the_worked_example_of_the_three_steps_is_true() {
    let text = "replicas: A B; A wins; A appends 1 entry; >; A sends to B, once; >";
    let story = perform(&text.replace("; ", "\n"), Bugs::On);
    let options = PictureOptions::default();
    let painter = Painter::new(&story, &options, &Text::english);

    let columns = content::column::of_step(&painter.source, 1).columns;
    assert_eq!(columns.len(), 1);
    assert_eq!(columns[0].title, "AppendEntries");
    assert_eq!(columns[0].label, "entry 1");
    assert_eq!(columns[0].arrows[0].verdict, Some(Sign::Acceptance));
    assert_eq!(columns[0].annotations[0].notes[0].words, "commit 1");

    let picture = &painter.screen().steps[1].picture;
    let (_, exchange) = picture.split_once(r#"class="exchange""#).unwrap();
    assert!(exchange.contains(r#"<rect x="0" y="1" width="90""#));
    assert!(exchange.contains(r##"<circle cx="33" cy="98" r="7" fill="#ffffff""##));
}

#[test]
fn every_text_takes_its_size_from_the_sizes() {
    let mut sizes = Sizes::READING;
    for font in [
        &mut sizes.label.font,
        &mut sizes.name.font,
        &mut sizes.remark.font,
        &mut sizes.caption.font,
        &mut sizes.cell.term_font,
        &mut sizes.cell.label_font,
    ] {
        font.size = 20;
    }
    let text = "replicas: A B C; spares: D; bug: commits-older-term; A wins; put x=1 at A; B wins with C; \
        put x=2 at B; B sends to all; B adds D; B sends to all; > A *caption*";
    let story = perform(&text.replace("; ", "\n"), Bugs::On);
    assert_eq!(story.error, None);
    let options = PictureOptions::default();
    let mut painter = Painter::new(&story, &options, &Text::english);
    let outline = Outline::of(&painter.source);
    let labels = FixedLabels::of(&painter.source);
    painter.grid = Grid::new(&sizes, 1280, &outline, labels, true);
    let file = painter.file().unwrap();
    let texts = file.matches("<text ").count();
    assert!(texts > 20);
    assert_eq!(file.matches(r#"font-size="20""#).count(), texts);
}
