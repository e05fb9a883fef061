//! A table is read as its author meant it, or with a doubt, or is refused with the cause.

use raftarium_figures::tables::{DoubtKind, Reading, TableError};
use raftarium_raft::rng::Pcg32;

use super::model::{Log, below, pick, table_of};
use super::table;
use crate::seeds::seeds;

fn read(text: &str) -> Result<Reading, TableError> {
    text.replace(" / ", "\n").parse()
}

#[test]
fn clear_notations_raise_no_doubt() {
    let plain = [
        "<raft-logs answers> / <pre> / a: 1 1 2 / b: 1 / </pre> / </raft-logs>",
        "> a: 1 1 2 / > / > b: 1",
        "a：１，１、２ / b：【1】",
        "a：\u{3000}１；１；２。 / b：（１）",
        "a: 1.1 1.2 2.3 / b: 1.1",
        "a: [{term: 1, index: 1}, {term: 1, index: 2}, {term: 2, index: 3}] / b: [{term: 1, index: 1}]",
        "│ a: 1 1 2 │ / │ ↑ │ / │ b: 1 │",
        "Stelle 1 2 3 / a: 1 1 2 / b: 1",
        "a: 1 1 2 / b: 1 /    1 2 3",
        "a: / +-+ / |1|1|2| / b: / +-+ / |1|",
        r"a & \cellcolor[RGB]{9,9,9} 1 & 1 & 2 \\ / b & 1 \\",
        "nr a b / 1  1 1 / 2  1 / 3  2",
        "| a | b | / |-|-| / | 1 | 1 | / | 1 | | / | <b>2</b> | |",
        r"\begin{tabular}{l|ccc} / $a$ & 1 & 1 & \textbf{2} \\ \hline / b & 1 \\ / \end{tabular}",
    ];
    let led = [
        "a (leader, term 2): 1 2 / b (follower, term: 1): 1",
        "a（leader，term\u{3000}２）：１、２ / b：１",
        "a [Leader T2]: 1 2 b: 1",
        "a: 1 2 <- leader of term 2 / b: 1",
        "a: term=2, log=[1, 2] (new leader) / b: log=[1]",
        "term: 2 a: 1 / 2, leader b: / 1",
    ];
    for (meant, texts) in [
        ("a: 1 1 2 / b: 1", &plain[..]),
        ("term: 2 / a: 1 2, leader / b: 1", &led),
        ("a: 1(x) 1(y=2)", &["a: (1,x) (1, y=2)", "a: T1:x T1(y=2)"]),
        ("(a): 1 1 / (b): 1", &["(a) 1 1 (b) 1"]),
        ("Node 1: 4 / Node 2: 4", &["Node 1  4 / Node 2  4"]),
        ("S1: 5 6 7 / S2: 5 8", &["S1 5 6 7 S2 5 8"]),
    ] {
        for text in texts {
            let reading = read(text).map(|reading| (reading.table, reading.doubts));
            assert_eq!(reading, Ok((table(meant), vec![])), "{text}");
        }
    }
}

#[test]
fn a_second_reading_is_shown() {
    use DoubtKind as Kind;
    for (text, kind, first_row) in [
        ("索引: 1 2 / a: 1 / b: 1", Kind::NoRuler, "索引: 1 2"),
        ("N: 1 2 3 / L: 1 1 2 / F: 1", Kind::NoRuler, "N: 1 2 3"),
        ("# 10 11 / a: 3 3", Kind::CommentedRuler, "a: 3 3"),
        ("a: 1 1 / 4 5", Kind::Ruler, "a: 1 1"),
        ("pos: 0 1 / a: 1 1", Kind::FromZero, "a: 1 1"),
        ("|Nr|E1|E2| / |-| / |1|1|2|", Kind::NotTransposed, "1: 1 2"),
        ("a: 1 2 3 4", Kind::NoIndexes, "a: 1 2 3 4"),
        ("a: [1][2][3][4] (term 2)", Kind::NoIndexes, "a: 1 2 3 4"),
        ("a: [1:x] [2:y] [3:z]", Kind::NoIndexes, "a: 1(x) 2(y) 3(z)"),
        (
            "a: [1,1,2] ✓ fine / b: [1,1] - short",
            Kind::Remark,
            "a: 1 1 2",
        ),
        ("Leader's: 1", Kind::OnlyName, "\"Leader's\": 1"),
        ("a: 111 / b: 12", Kind::OneTerm, "a: 111"),
        ("a: 1:5 2:7 3:9", Kind::TermAndCommand, "a: 1(5) 2(7) 3(9)"),
        ("a: [1,1] [2,2]", Kind::NoPair, "a: 1 1 2 2"),
        ("a: [1:1, 2:1, 3:1]", Kind::IndexFirst, "a: 1 1 1"),
        ("a: (1,7) (1,8)", Kind::TermFirst, "a: 1 1"),
        ("a: 4 5    4 4", Kind::OneLog, "a: 4 5 4 4"),
        ("leader: 1 / f: 1 1", Kind::OnlyName, "leader: 1"),
        ("a (líder): 1", Kind::OnlyName, "\"a (líder)\": 1"),
        ("任期: 3 / a: 1 / b: 1", Kind::OnlyName, "任期: 3"),
        ("a: 1 (líder)", Kind::Command, "a: 1(líder)"),
        ("a: 1 (old leader)", Kind::Remark, "a: 1"),
        ("a (term 1): 1 / b: 2", Kind::OwnTerm, "a: 1"),
        ("a (leader T1): 1 / b (T2): 1", Kind::FormerLeader, "a: 1"),
        ("a: 1 # old b: 1 / c: 1", Kind::Comment, "a: 1"),
    ] {
        let Reading { table, doubts } = read(text).expect(text);
        let kinds: Vec<_> = doubts.iter().map(|doubt| doubt.kind).collect();
        assert_eq!(
            (kinds, &*table.rows[0].to_string()),
            (vec![kind], first_row)
        );
    }
}

#[test]
fn a_refusal_names_its_cause() {
    for (text, cause) in [
        ("a: 1 1 # old b: 1 c: 1", "lines were joined"),
        ("a: 1   a: 2 / b: 1   b: 1", "one case at a time"),
        ("Case 1  Case 2 / a: 1 1   1 2", "one case at a time"),
        ("a: (1,5) (1,9)", "neither number"),
        ("<tr><td>a</td><td colspan=2>1</td></tr>", "<td"),
        (r"a & 1\textsubscript{2} \\", "textsubscript"),
        ("a: 0 1", "terms begin at 1"),
        ("index S1 S2 / 1 1 1 / 2 1", "run downwards"),
    ] {
        let reason = read(text).expect_err(text).reason;
        assert!(reason.contains(cause), "{text}: {reason}");
    }
}

/// Writes rows of a name and its entries in every layout.
fn layouts(rng: &mut Pcg32, rows: &[Vec<String>]) -> Vec<String> {
    let write = |rows: &[Vec<String>], [start, colon, comma, end]: [&str; 4]| {
        let line = |row: &Vec<String>| [start, &row[0], colon, &row[1..].join(comma), end].concat();
        rows.iter().map(line).collect::<String>()
    };
    let width = rows.iter().map(Vec::len).max().unwrap();
    let mut ruler: Vec<_> = (0..width).map(|index| index.to_string()).collect();
    ruler[0] = pick(rng, &["index", "idx", "索引"]).into();
    let headed = [&[ruler.clone()], rows].concat();
    let column = |at| {
        headed
            .iter()
            .map(|row| row.get(at).cloned().unwrap_or_default())
            .collect()
    };
    let columns: Vec<Vec<String>> = (0..width).map(column).collect();
    let (plain, markdown) = (["", ": ", " ", "\n"], ["| ", " | ", " | ", " |\n"]);
    let joined = write(rows, ["", ": ", " ", " "]);
    let wrap = |(at, word)| [word, if at % 13 == 12 { "\n" } else { " " }];
    vec![
        write(rows, plain),
        write(&headed, plain),
        write(&[rows, &[ruler]].concat(), plain),
        write(rows, ["> - ", ": [", ", ", "]\n>\n"]),
        write(rows, ["", "：", "，", "\n"]),
        write(rows, ["", " & ", " & ", " \\\\ \\hline\n"]),
        write(rows, ["│ ", " │ ", " │ ", " │\n├──┼──┤\n"]),
        write(&headed, markdown).replacen('\n', "\n|-|\n", 1),
        write(&columns, markdown).replacen('\n', "\n|-|\n", 1),
        joined.split(' ').enumerate().flat_map(wrap).collect(),
        joined,
    ]
}

#[test]
fn every_notation_gives_the_same_table_or_a_doubt() {
    let entries = "$ [$] T$ #:$ #/$ #.$ $.# $@# (#,$) ($,#) <#,$> [#,$] (i#,t$)";
    let names = [
        "a,b,c,d",
        "S1,S2,S3,S4",
        "(a),(b),(c),(d)",
        "Server 1,Server 2,Server 3,Server 4",
        "Oslo,Rome,São Paulo,東京",
    ];
    let (mut all, mut same) = (0, 0);
    for seed in seeds(0..10) {
        let rng = &mut Pcg32::new(seed, 4);
        for entry in entries.split(' ') {
            // Most of these logs cannot occur, which must not change their reading.
            let mut logs = vec![Log::new(); 2 + below(rng, 3)];
            for (row, log) in logs.iter_mut().enumerate() {
                for _ in 0..below(rng, 4) + if row == 1 { 3 } else { 0 } {
                    log.push(log.last().unwrap_or(&1) + pick(rng, &[0, 0, 1, 2]));
                }
            }
            let mut meant = table_of(&logs, None);
            meant.rows[below(rng, 2)].leader = below(rng, 2) == 0;
            let mut rows = Vec::new();
            for (row, name) in meant.rows.iter_mut().zip(pick(rng, &names).split(',')) {
                row.name = name.into();
                let mut cells = vec![[name, if row.leader { " (leader)" } else { "" }].concat()];
                for (column, cell) in row.entries() {
                    cells.push(
                        entry
                            .replace('#', &(column + 1).to_string())
                            .replace('$', &cell.term.to_string()),
                    );
                }
                rows.push(cells);
            }
            for text in layouts(rng, &rows) {
                let mut reading = read(&text).expect(&text);
                // If each index equals its term, `1:1` keeps its command, which changes no answer.
                for cell in reading
                    .table
                    .rows
                    .iter_mut()
                    .flat_map(|row| row.log.iter_mut().flatten().flatten())
                {
                    cell.command
                        .take_if(|command| *command == cell.term.to_string());
                }
                assert!(
                    reading.table == meant || !reading.doubts.is_empty(),
                    "{text}"
                );
                all += 1;
                same += usize::from(reading.table == meant);
            }
        }
    }
    assert!(same * 4 > all * 3, "only {same} of {all} are as meant");
}
