//! Finds the traceback that a replica printed on standard error, in Python, Java, Go, JavaScript, Ruby or Rust.
//!
//! An exception often ends only one thread. The process lives on, and buries the traceback under its heartbeats.

use raftarium_sentence::sentence;

use super::frames;
use crate::data::failure::{Cause, Clue, Kind};
use crate::data::run::{Line, Run};
use crate::short;

/// The maximum number of lines that a traceback may span, including lines that other threads write in
/// between.
const SPAN_LINES: usize = 200;
/// The maximum number of lines of a traceback that are shown.
const SHOWN_LINES: usize = 12;
/// A traceback that is older than this when the process ends is not the reason for that end.
const CRASH_US: u64 = 3_000_000;
/// The number of lines of other threads that may lie between Python's last frame and its error.
const INTERLEAVED_LINES: usize = 5;
/// Words with which a runtime reports that an exception has ended a thread or a task.
const UNCAUGHT_WORDS: [&str; 5] = [
    "Exception in thread",
    "exception was never retrieved",
    "panicked at",
    "terminated with exception",
    "Unhandled",
];

/// A traceback in a replica's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Traceback {
    /// The replica that printed the traceback.
    pub node: usize,
    /// The time of its first line.
    pub at_us: u64,
    /// The line that names the error.
    pub error: String,
    /// The error and the replica's innermost frames, in the order in which they were printed.
    pub lines: Vec<String>,
    /// True if the runtime says that nothing caught the error.
    pub is_uncaught: bool,
}

/// The parts of a traceback that are shown.
struct Excerpt<'a> {
    error: String,
    lines: Vec<&'a str>,
}

/// Returns a traceback for each replica that printed one before the run failed. Uncaught ones come first.
pub fn all(run: &Run) -> Vec<Traceback> {
    let until_us = run.failure.as_ref().map_or(u64::MAX, |it| it.at_us);
    let found = (0..run.nodes.len()).filter_map(|node| first(run, node, until_us));
    let mut found: Vec<Traceback> = found.collect();
    found.sort_by_key(|traceback| (!traceback.is_uncaught, traceback.at_us));
    found
}

/// Returns the first uncaught traceback that a replica printed until this time, or else its first traceback.
fn first(run: &Run, node: usize, until_us: u64) -> Option<Traceback> {
    printed(run, node, until_us)
        .into_iter()
        .min_by_key(|traceback| !traceback.is_uncaught)
}

/// Returns the last traceback of the process whose end has failed the run.
pub fn of_crash(run: &Run) -> Option<Traceback> {
    let failure = run
        .failure
        .as_ref()
        .filter(|failure| failure.kind == Kind::Ended)?;
    let node = run
        .nodes
        .iter()
        .position(|name| Some(name) == failure.node.as_ref())?;
    let last = printed(run, node, u64::MAX).pop();
    last.filter(|traceback| traceback.at_us + CRASH_US >= failure.at_us)
}

/// Returns all tracebacks that a replica printed until this time.
fn printed(run: &Run, node: usize, until_us: u64) -> Vec<Traceback> {
    let is_own = |line: &&Line| line.lane == Some(node);
    let lines: Vec<&Line> = run.lines.iter().filter(is_own).collect();
    let texts: Vec<&str> = lines.iter().map(|line| &*line.text).collect();
    let starts = (0..lines.len()).take_while(|&start| lines[start].at_us <= until_us);
    let all = starts.filter_map(|start| {
        let excerpt = read(&texts[start..texts.len().min(start + SPAN_LINES)])?;
        // Python and Ruby report that a thread has died a few lines before the traceback, so search those
        // lines too.
        let heading = &texts[start.saturating_sub(2)..=start];
        let says_uncaught = |text: &&str| UNCAUGHT_WORDS.iter().any(|word| text.contains(word));
        Some(Traceback {
            node,
            at_us: lines[start].at_us,
            error: short(excerpt.error.trim()),
            lines: excerpt.lines.into_iter().map(short).collect(),
            is_uncaught: heading.iter().any(says_uncaught),
        })
    });
    all.collect()
}

/// Mentions the first traceback that `all` returns in the hints of a failure, and counts the others. If the
/// run did not fail, adds a note instead, but only for an uncaught error.
pub fn mention(run: &mut Run) {
    if let Some((crash, failure)) = of_crash(run).zip(run.failure.as_mut()) {
        return failure
            .clues
            .push(Clue::Fact(sentence!(crashed, error = crash.error)));
    }
    let found = all(run);
    let Some(traceback) = found.first() else {
        return;
    };
    let error = &traceback.error;
    let (node, at) = (run.name(traceback.node), run.at(traceback.at_us));
    let others = (found.len() > 1).then(|| sentence!(other_tracebacks, count = found.len() - 1));
    let clue = Clue::Fact(sentence!(traceback, node, at, error).then(others.unwrap_or_default()));
    let answers_again = run.messages.iter().any(|message| {
        message.from == traceback.node
            && message.sent_us > traceback.at_us
            && message.kind.ends_with("ok")
            && message.to >= run.nodes.len()
    });
    match &mut run.failure {
        None if traceback.is_uncaught => {
            run.note(&format!(
                "A replica printed a traceback and kept running: “{error}”."
            ));
        }
        // Add no hint if a process has ended, because its last lines are shown anyway.
        Some(failure) if failure.kind != Kind::Ended => {
            let is_outage = matches!(failure.kind, Kind::Silent | Kind::Failover | Kind::Test);
            if is_outage && (traceback.is_uncaught || !answers_again) {
                failure.causes = vec![Cause::Traceback];
                failure.clues.insert(0, clue);
                failure.clue_step = None;
            } else {
                failure.clues.push(clue);
            }
        }
        _ => {}
    }
}

/// Returns the error and the lines to show, if a traceback begins with the first of these lines.
fn read<'a>(lines: &[&'a str]) -> Option<Excerpt<'a>> {
    let (&head, rest) = lines.split_first()?;
    let next = rest.first().copied().unwrap_or_default();
    let with_frames = |rest: &[&'a str], is_frame: fn(&str) -> bool| {
        let stack = &rest[..rest.iter().take_while(|line| is_frame(line)).count()];
        let own = frames::without_libraries(stack);
        let shown = [head].into_iter().chain(own).take(SHOWN_LINES);
        Some(Excerpt {
            error: head.to_owned(),
            lines: shown.collect(),
        })
    };
    if head.ends_with("Traceback (most recent call last):") {
        python(head, rest)
    } else if head.contains("thread '") && head.contains(" panicked at ") {
        // Since Rust 1.73 the message has a line of its own.
        let shown = &lines[..lines.len().min(1 + usize::from(head.ends_with(':')))];
        Some(Excerpt {
            error: shown.join(" "),
            lines: shown.to_vec(),
        })
    } else if let Some(start) = rest.iter().take(3).position(|line| is_goroutine(line))
        && (start == 0 && !head.is_empty() && !head.starts_with("[signal")
            || head.contains("panic")
            || head.starts_with("fatal error"))
    {
        with_frames(&rest[start..], |line| {
            is_goroutine(line) || line.starts_with('\t') || line.ends_with(')')
        })
    } else if is_indented(head) || head.is_empty() {
        None
    } else if is_at_frame(next) {
        with_frames(rest, |line| {
            is_indented(line) || line.starts_with("Caused by")
        })
    } else if head.contains(".rb:") && head.contains(":in ") && head.ends_with(')') {
        with_frames(rest, |line| line.trim_start().starts_with("from "))
    } else {
        None
    }
}

/// Returns the error and the lines to show for a Python traceback, which has the innermost frame and the
/// error last.
fn python<'a>(head: &'a str, rest: &[&'a str]) -> Option<Excerpt<'a>> {
    let names_error = |line: &&str| {
        let name = line.split(':').next().unwrap_or_default();
        let class = name.rsplit('.').next().unwrap_or_default();
        let is_name = name
            .chars()
            .all(|it| it.is_alphanumeric() || "._".contains(it));
        // Require a lowercase letter, so that a log level from another thread, such as `INFO:`, is not taken
        // for the error's class.
        is_name && class.starts_with(char::is_uppercase) && class.contains(char::is_lowercase)
    };
    // A line of another thread, such as `Leader: n1`, may look like an error too. Most errors are named as such.
    let first = rest.iter().position(names_error)?;
    let is_named = |line: &&str| {
        let name = line.split(':').next().unwrap_or_default();
        names_error(line) && (name.ends_with("Error") || name.ends_with("Exception"))
    };
    let near = (first..rest.len()).filter(|&place| !is_indented(rest[place]));
    let end = near
        .take(INTERLEAVED_LINES)
        .find(|&place| is_named(&rest[place]))
        .unwrap_or(first);
    let stack = rest[..end].iter().copied().filter(|line| is_indented(line));
    let stack: Vec<&str> = stack.collect();
    let inner = frames::of_python(&stack, SHOWN_LINES - 2);
    Some(Excerpt {
        error: rest[end].into(),
        lines: [&[head], &inner[..], &[rest[end]]].concat(),
    })
}

fn is_indented(line: &str) -> bool {
    line.starts_with([' ', '\t'])
}

/// True for a frame as the JVM, Node.js and .NET print it.
fn is_at_frame(line: &str) -> bool {
    is_indented(line) && line.trim_start().starts_with("at ") && line.contains(['(', ':'])
}

fn is_goroutine(line: &str) -> bool {
    line.starts_with("goroutine ") && line.ends_with("[running]:")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the traceback in a log that has heartbeats before and after this text.
    fn found(text: &str) -> Option<Traceback> {
        let log = format!("heartbeat sent\n{text}\n{}", "heartbeat sent\n".repeat(300));
        let line = |text: &str| Line {
            lane: Some(0),
            at_us: 7,
            text: text.into(),
            by_judge: false,
        };
        let run = Run {
            lines: log.lines().map(line).collect(),
            ..Run::default()
        };
        first(&run, 0, u64::MAX)
    }

    #[test]
    fn each_language_has_its_error_found() {
        for (text, error, lines, is_uncaught) in [
            (
                "Exception in thread Thread-1 (read):\nTraceback (most recent call last):\n  File \
                 \"a.py\", line 3, in read\nINFO:root:heartbeat\nLeader: n1\n    \
                 {}[\"acked\"]\nKeyError: 'acked'",
                "KeyError: 'acked'",
                4,
                true,
            ),
            (
                "ERROR:root:oops\nTraceback (most recent call last):\n  File \"a.py\", line 3, in \
                 read\nqueue.Empty",
                "queue.Empty",
                3,
                false,
            ),
            (
                "Exception in thread \"reader\" java.lang.NullPointerException\n\tat \
                 Node.handle(Node.java:7)\n\tat Node.run(Node.java:3)",
                "Exception in thread \"reader\" java.lang.NullPointerException",
                3,
                true,
            ),
            (
                "TypeError: log[i] is undefined\n    at append (/node.js:7:3)",
                "TypeError: log[i] is undefined",
                2,
                false,
            ),
            (
                "recovered: index out of range [3]\ngoroutine 7 \
                 [running]:\nmain.apply(0x1)\n\t/main.go:7 +0x1d",
                "recovered: index out of range [3]",
                4,
                false,
            ),
            (
                "panic: nil map\n\ngoroutine 7 [running]:\nmain.apply()\n\t/main.go:7 +0x1d",
                "panic: nil map",
                4,
                false,
            ),
            (
                "#<Thread:0x1 a.rb:2 run> terminated with exception (report_on_exception is \
                 true):\na.rb:3:in `apply': undefined method `[]' for nil (NoMethodError)\n\tfrom \
                 a.rb:2:in `block'",
                "a.rb:3:in `apply': undefined method `[]' for nil (NoMethodError)",
                2,
                true,
            ),
            (
                "thread 'worker' (12) panicked at src/log.rs:7:9:\nindex out of bounds",
                "thread 'worker' (12) panicked at src/log.rs:7:9: index out of bounds",
                2,
                true,
            ),
        ] {
            let traceback = found(text).expect(text);
            let seen = (
                &*traceback.error,
                traceback.lines.len(),
                traceback.is_uncaught,
            );
            assert_eq!(seen, (error, lines, is_uncaught), "{traceback:?}");
        }
    }

    const JSON_FILES: [&str; 4] = ["__init__", "encoder", "encoder", "encoder"];

    /// Returns the paths that are shown of a traceback in the form of Python 3.11, whose frames have three lines.
    fn shown_paths(paths: &[String]) -> Vec<String> {
        let frame = |path| format!("  File \"{path}\", line 7, in f\n    x = g()\n        ^^^\n");
        let frames: String = paths.iter().map(frame).collect();
        let text = format!("Traceback (most recent call last):\n{frames}TypeError: a set");
        let lines = found(&text).expect(&text).lines;
        let paths = lines.iter().filter_map(|line| line.split('"').nth(1));
        let paths: Vec<String> = paths.map(String::from).collect();
        assert_eq!(
            lines.len(),
            3 * paths.len() + 2,
            "a frame is cut: {lines:#?}"
        );
        paths
    }

    #[test]
    fn pythons_own_frames_give_way_to_the_replicas_in_every_installation() {
        for library in [
            "/usr/lib/python3.11/",
            "/usr/lib64/python3.12/",
            "/home/al/.pyenv/versions/3.13.0t/lib/python3.13t/",
            "/home/al/miniconda3/envs/raft/lib/python3.12/",
            "/home/al/raft/.conda/lib/python3.12/",
            "/Library/Frameworks/Python.framework/Versions/3.12/lib/python3.12/",
            "/opt/pypy/lib/pypy3.11/",
            r"C:\Users\Al Li\AppData\Local\Programs\Python\Python312\Lib\",
            r"C:\Users\al\anaconda3\envs\raft\Lib\",
            r"C:\msys64\ucrt64\lib\python3.12\",
        ] {
            for own in [
                ["/home/al/raft/3700kvstore", "/home/al/raft/lib/log.py"],
                ["/home/al/python3.12/a.py", "/home/al/lib/python3/log.py"],
                ["/home/al/raft/a.py", "/home/al/Lib/log.py"],
                [r"C:\raft\src\a.py", r"C:\raft\Lib\log.py"],
                [r"C:\raft\lib\a.py", r"C:\raft\lib\log.py"],
                ["<string>", "./lib/log.py"],
            ] {
                let mut paths = vec!["<frozen runpy>".into(), format!("{library}threading.py")];
                paths.extend(own.map(String::from));
                paths.extend(JSON_FILES.map(|file| format!("{library}json/{file}.py")));
                paths.push("<frozen codecs>".into());
                assert_eq!(shown_paths(&paths), own, "{library}");
            }
        }
    }

    #[test]
    fn installed_packages_get_the_room_that_the_replicas_frames_leave() {
        for packages in [
            "/home/al/raft/.venv/lib/python3.12/site-packages/",
            "/usr/lib/python3/dist-packages/",
            r"C:\raft\.venv\Lib\site-packages\",
        ] {
            let own = ["a.py", "b.py", "c.py", "d.py"].map(String::from);
            let installed = ["x", "y", "z"].map(|file| format!("{packages}{file}.py"));
            let json = JSON_FILES.map(|file| format!("/usr/lib/python3.12/json/{file}.py"));
            let shown = shown_paths(&[&own[..], &installed].concat());
            assert_eq!(shown, own[1..]);
            // The replica may itself be installed, and have only its launcher outside.
            let shown = shown_paths(&[&own[..1], &installed, &json].concat());
            assert_eq!(shown, [&own[..1], &installed[1..]].concat());
        }
    }

    #[test]
    fn a_traceback_without_an_own_frame_keeps_its_innermost_ones() {
        let paths = JSON_FILES.map(|file| format!("/usr/lib/python3.12/json/{file}.py"));
        assert_eq!(shown_paths(&paths), paths[1..]);
        let text =
            "java.lang.OutOfMemoryError\n\tat java.base/java.lang.Thread.run(Thread.java:840)";
        assert_eq!(found(text).expect(text).lines.len(), 2);
    }

    #[test]
    fn a_frame_that_is_too_long_keeps_its_file() {
        let text = format!(
            "Traceback (most recent call last):\n  File \"a.py\", line 3, in f\n{}KeyError: 7",
            "    x,\n".repeat(20)
        );
        let lines = found(&text).expect(&text).lines;
        assert!(
            lines[1].contains("a.py") && lines.len() == SHOWN_LINES,
            "{lines:#?}"
        );
    }

    #[test]
    fn a_deep_library_hides_no_own_frame_in_other_languages() {
        for (head, library, own) in [
            (
                "java.lang.IllegalStateException",
                "\tat java.base/java.util.stream.Sink.accept(Sink.java:7)\n\
                 \tat com.google.gson.Gson.fromJson(Gson.java:7)\n",
                "\tat com.example.Node.read(Node.java:7)\nCaused by: java.io.EOFException",
            ),
            (
                "Unhandled exception. System.Text.Json.JsonException: no end",
                "   at System.Text.Json.JsonSerializer.Read(Utf8JsonReader& reader)\n",
                "   at Systems.Node.Read() in /raft/Node.cs:line 7",
            ),
            (
                "fatal error: concurrent map iteration and map write\ngoroutine 7 [running]:",
                "reflect.(*MapIter).Next(0x1)\n\t/go/src/reflect/value.go:7 +0x1d\n\
                 encoding/json.mapEncoder.encode(0x1)\n\t/go/src/encoding/json/encode.go:7 +0x1d\n",
                "raft/encoding.Send(0x1)\n\t/raft/encoding/send.go:7 +0x1d",
            ),
        ] {
            let text = format!("{head}\n{}{own}", library.repeat(12));
            let shown = found(&text).expect(&text).lines.join("\n");
            assert_eq!(shown, format!("{head}\n{own}").replace('\t', " "));
        }
    }

    #[test]
    fn ordinary_log_lines_are_no_traceback() {
        for text in [
            "Error: not the leader",
            "sending {\n  at: 3,\n  term: 1\n}",
            "election lost\n  at term 3",
        ] {
            assert_eq!(found(text), None, "{text}");
        }
    }
}
