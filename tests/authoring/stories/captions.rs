//! Tests subscripts and other scripts in captions, and the attributes that typesetters need.

use raftarium_figures::story::Painter;
use raftarium_sentence::Text;
use roxmltree::Document;

use super::picture::{assert_legible, file, options, panel_texts};
use super::played;

fn html(caption: &str) -> String {
    let story = played(&format!("replicas: A; > {caption}"));
    let mut screen = Painter::new(&story, &options(760), &Text::english).screen();
    screen.steps.remove(0).caption
}

fn svg(caption: &str, width: i32) -> String {
    file(&played(&format!("replicas: A; > {caption}")), width)
}

#[test]
fn a_subscript_may_be_written_in_tex_html_or_pandocs_markdown() {
    for (caption, expected) in [
        ("$C_{old,new}$.", "<em>C</em><sub>old,new</sub>."),
        (r"$C_\text{old}$", "<em>C</em><sub>old</sub>"),
        (r"用$C_{\mathrm{旧}}$的", "用<em>C</em><sub>旧</sub>的"),
        ("$S_1 + 2^n$", "<em>S</em><sub>1</sub> + 2<sup>n</sup>"),
        (
            "C<sub>a&b</sub> C~new~",
            "C<sub>a&amp;b</sub> C<sub>new</sub>",
        ),
        ("*C~new~*", "<em>C</em><em><sub>new</sub></em>"),
        (r"`C~new~` \$x$", "<code>C~new~</code> $x$"),
    ] {
        assert_eq!(html(caption), expected);
    }
    let lowered = r#"C<tspan dy="3" font-size="11">new</tspan><tspan dy="-3"> wins"#;
    assert!(svg("C~new~ wins", 760).contains(lowered));
}

#[test]
fn prices_ranges_and_other_markup_stay_text() {
    for caption in [
        "$5 or $6, $5-$6, $x$",
        "从$5到$六",
        "~5 ms to ~9 ms, a~~b~~",
        "S1~S3,S4~S5 A~C,D~F 甲~丙和丁~戊",
        r"$\frac{n}{2}$ $x_$ $x_{a$ $x_旧$ $$",
        "<sub><img src=x></sub> <sub onclick=x>a</sub> <sub>",
    ] {
        assert_eq!(
            html(caption),
            caption.replace('<', "&lt;").replace('>', "&gt;")
        );
    }
}

#[test]
fn a_caption_in_hebrew_or_arabic_runs_from_the_right_even_after_a_name() {
    for (caption, is_right_to_left) in [
        ("השרת S1 שולח את x=1 אל S2, ואז S3 נופל.", true),
        ("**S1** يرسل AppendEntries", true),
        ("שלום is the new value.", false),
    ] {
        let svg = svg(caption, 280);
        assert_eq!(
            svg.contains(r#"text-anchor="end">&#x202b;1. "#),
            is_right_to_left,
            "{caption}"
        );
        assert!(!svg.contains("<tspan"));
        assert_legible(&svg, caption);
    }
}

#[test]
fn a_key_or_value_in_hebrew_keeps_its_side_of_the_equals_sign() {
    let story = played("replicas: A; A times out; put שם=דנה at A");
    let svg = file(&story, 600);
    assert!(svg.contains("\u{2068}שם\u{2069}=\u{2068}דנה\u{2069}"));
    let mut texts = svg.split("<text").skip(1);
    assert!(!texts.any(|text| text.split("</text>").next().unwrap().contains("שם=")));
}

#[test]
fn a_thai_line_keeps_each_letter_with_its_vowels_and_marks() {
    for phrase in ["ผู้นำส่งข้อมูลที่นี่", "เซิร์ฟเวอร์ได้รับเลือกเป็นผู้นำ"]
    {
        for width in (280..400).step_by(7) {
            let lines = panel_texts(&svg(&phrase.repeat(6), width)).remove(0);
            for line in lines.split('|') {
                assert!(
                    !line.starts_with(
                        |first| matches!(first, '\u{e30}'..='\u{e3a}' | '\u{e47}'..='\u{e4e}')
                    ),
                    "{lines}"
                );
                assert!(!line.ends_with(['เ', 'ไ']), "{lines}");
            }
        }
    }
}

#[test]
fn a_file_names_real_fonts_for_typst_and_has_only_xml_lang_for_epub() {
    let svg = svg("A caption", 760);
    assert!(svg.contains(r#" xml:lang="en""#) && !svg.contains(" lang="));
    let document = Document::parse(&svg).unwrap();
    let fonts = document.root_element().attribute("font-family").unwrap();
    assert!(fonts.contains("Arial") && fonts.contains("DejaVu Sans"));
}
