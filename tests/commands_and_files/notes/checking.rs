//! Tests which blocks are found, and what is said about them.

use super::{FALSE_CLAIM, Notes, STORY, TABLE, findings, story, table};
use crate::program::{stderr, stdout};

#[test]
fn each_finding_has_its_file_and_line_and_the_worst_decides_the_status() {
    let notes = Notes::with(
        "a.md",
        format!("# Raft\n\n{}{}", story(FALSE_CLAIM), table(TABLE)),
    );
    let output = notes.run("a.md", 1);
    let lines: Vec<_> = stdout(&output).lines().collect();
    assert!(lines[0].starts_with("a.md:6: error: "), "{lines:?}");
    assert_eq!(
        lines[1..],
        [
            "    B is leader",
            "Checked 2 blocks: 1 error, 0 warnings, 0 doubts."
        ]
    );
    let both = story(FALSE_CLAIM) + &story("replicas: A B\nA dances\n");
    assert_eq!(findings("a.md", both, 2), ["4 error", "8 error"]);
}

#[test]
fn doubts_impossible_logs_and_bad_options_do_not_fail() {
    let idle = format!(
        "\n\n{}",
        story("replicas: A B C\nbug: applies-retries\nA wins\n")
    );
    assert_eq!(findings("a.md", &idle, 0), ["5 doubt"]);
    assert!(!stdout(&Notes::with("a.md", idle).run("a.md", 0)).contains("Line 2"));
    assert_eq!(
        findings("a.md", table("a: 2 1\nb: 1\nc: 1\n"), 0),
        ["1 warning"]
    );
    let mistyped = format!("```raft-log\n```\n```raft-story\n{STORY}");
    assert_eq!(findings("a.md", mistyped, 0), ["1 warning", "3 warning"]);
    for option in ["range=7", "width=3", "lang=xx", "theme=pink", "step=0"] {
        assert_eq!(
            findings("a.md", story(&format!("# {option}\n{STORY}")), 0),
            ["1 warning"]
        );
    }
}

#[test]
fn a_mistyped_option_of_a_story_or_a_table_gets_one_doubt_at_its_line() {
    let first = "# rnage=1 theme=dark\n";
    let page = story(&format!("{first}{TABLE}a wins\n")) + &table(&format!("{first}{TABLE}"));
    assert_eq!(findings("a.md", &page, 0), ["2 doubt", "9 doubt"]);
    let output = Notes::with("a.md", page).run("a.md", 0);
    assert!(stdout(&output).starts_with("a.md:2: doubt: “rnage=1” is not an option"));
}

#[test]
fn a_story_that_is_marked_to_stop_must_stop_and_must_be_understood() {
    let marked = |text| story(&format!("# stops\n{text}"));
    assert_eq!(findings("a.md", marked(FALSE_CLAIM), 0), [""; 0]);
    assert_eq!(findings("a.md", marked(STORY), 1), ["1 error"]);
    assert_eq!(
        findings("a.md", marked("replicas: A B\nA dances\n"), 2),
        ["4 error"]
    );
    assert_eq!(
        findings(
            "a.html",
            format!("<raft-story stops>{FALSE_CLAIM}</raft-story>"),
            0
        ),
        [""; 0]
    );
}

#[test]
fn blocks_count_however_they_are_written() {
    let block = story(FALSE_CLAIM);
    let tag = format!("<raft-story>\n{FALSE_CLAIM}</raft-story>\n");
    for (text, line) in [
        (block.replace('`', "~"), 4),
        (format!("\u{feff}{block}"), 4),
        (
            format!("1. one\n   - {}", block.replace('\n', "\n     ")),
            5,
        ),
        (format!("> {}", block.replace('\n', "\n> ")), 4),
        (format!("---\nabout: |\n  ```\n---\n{block}"), 8),
        (format!("One slide\n\n---\n# Another\n{block}---\n"), 8),
        (block.replace("raft-story", "{#first .raft-story}"), 4),
        (block.replace("raft-story", "raft-story [Before]"), 4),
        (
            format!("<details>\n<summary>More</summary>\n{block}</details>"),
            6,
        ),
        (format!("Term\n\n:   {}", block.replace('\n', "\n    ")), 6),
        (format!("!!! note\n{block}").replace('\n', "\n    "), 5),
        (
            format!("!!! note\n\nText\n\n{block}").replace('\n', "\n    "),
            8,
        ),
        (format!("> {}", tag.replace('\n', "\n>\n> ")), 7),
        (format!("````{{note}}\n{block}````\n"), 5),
        (
            format!("`````{{tab}} A\n````{{tip}}\n````\n{block}`````\n"),
            7,
        ),
        (tag.clone(), 4),
        (tag.replace("wins\n", "wins\n\n> A < B.\n\n"), 7),
        (format!("> {}", tag.replace('\n', "\n> ")), 4),
    ] {
        for ending in ["\n", "\r\n"] {
            assert_eq!(
                findings("a.md", text.replace('\n', ending), 1),
                [format!("{line} error")],
                "{text}"
            );
        }
    }
}

#[test]
fn an_unclosed_block_in_a_box_gets_a_warning_and_hides_no_later_block() {
    let unclosed = format!("```raft-story\n{}", STORY.trim_end());
    let later = format!("!!! tip\n{}", story(FALSE_CLAIM)).replace('\n', "\n    ");
    for first in [
        format!("!!! note\n{unclosed}").replace('\n', "\n    ") + "\n",
        format!("````{{note}}\n{unclosed}\n````"),
    ] {
        let page = format!("{first}\n{later}");
        assert_eq!(findings("a.md", page, 1), ["2 warning", "11 error"]);
    }
}

#[test]
fn a_finding_in_html_has_its_line_in_the_file() {
    let text = "replicas: A B C\nA wins\nA -&gt; B\nB is leader\n";
    for html in [
        format!("<RAFT-STORY\n>{text}</RAFT-STORY>"),
        format!("<raft-story><pre>\n{text}</pre><noscript>A picture</noscript></raft-story>"),
        format!("\n<pre><code class=language-raft-story>{text}</code></pre>"),
        format!(
            "\n<pre class=raft-story><code>{}</code></pre>",
            text.replace('\n', "<br>\n")
        ),
        format!("<div class=highlight-raft-story><b>Title</b>\n<div><pre>{text}</pre></div></div>"),
    ] {
        assert_eq!(findings("a.html", &html, 1), ["5 error"], "{html}");
    }
    let rows = "<raft-logs><table>\n<tr>\n<td>a</td>\n<td>2</td><td>1</td></tr><tr><td>b</td><td>1</td><td>1</td></tr></table></raft-logs>";
    assert_eq!(findings("a.html", rows, 0), ["1 warning"]);
    assert_eq!(
        findings("a.html", format!("\n<raft-story>{STORY}"), 2),
        ["2 error"]
    );
}

#[test]
fn quoted_examples_do_not_count_and_no_block_is_no_pass() {
    let (block, tag) = (story(STORY), format!("<raft-logs>{TABLE}</raft-logs>"));
    for (name, text) in [
        ("a.md", format!("````{{code-block}} md\n{block}````\n")),
        ("a.md", format!("````markdown\n{block}````\n")),
        ("a.md", format!("    {}", block.replace('\n', "\n    "))),
        ("a.md", format!("<!--\n{block}\n{tag}-->\n")),
        ("a.md", format!("`{tag}`\n\n```html\n{tag}\n```\n")),
        (
            "a.html",
            format!("<script>`{tag}`</script><!-- {tag} -->{block}"),
        ),
    ] {
        let output = Notes::with(name, text).run(".", 2);
        assert!(stderr(&output).contains("no story or table was found"));
        assert_eq!(stdout(&output), "");
    }
}

#[test]
fn a_folder_is_searched_once_and_without_the_files_of_tools() {
    let notes = Notes::with("week 1/a.MD", story(STORY));
    notes.write("b.qmd", table(TABLE));
    notes.write("node_modules/c/README.md", story(FALSE_CLAIM));
    #[cfg(unix)]
    for (target, link) in [(".", "circle"), ("nowhere", ".#b.qmd")] {
        std::os::unix::fs::symlink(target, notes.0.path().join(link)).unwrap();
    }
    assert!(stdout(&notes.run(". b.qmd", 0)).starts_with("Checked 2 blocks"));
    assert!(stderr(&notes.run("c.md", 2)).contains("c.md: there is no such file"));
}

#[test]
fn a_page_that_could_exhaust_the_memory_is_refused() {
    let notes = Notes::with("dense.md", ">".repeat(3_000_001));
    assert!(stderr(&notes.run("dense.md", 2)).contains("at most 3 million"));
    let long = std::fs::File::create(notes.0.path().join("long.html")).unwrap();
    long.set_len(65 << 20).unwrap();
    assert!(stderr(&notes.run("long.html", 2)).contains("at most 64 MiB"));
}
