//! The summary and the report, for RPCs that a real solution sends.

mod with_go {
    mod virtual_time {
        use std::fs;

        use crate::go_test::with_go::with_recent_go;
        use crate::mit::ARGUMENTS;
        use crate::mit::lab::{Lab, Layout};
        use crate::program::{command, stdout};

        #[test]
        #[ignore = "needs Go and tests/mit"]
        fn a_reply_with_ok_is_understood_and_the_summary_has_the_labs_words() {
            let lab = Lab::new("renamed", Layout::Old, &[]);
            let (path, text) = &lab.solution;
            fs::write(path, text.replace("Success", "Ok")).expect("it can be written");
            let tests =
                "package raft\nimport \"testing\"\nfunc TestInitialElection2A(t *testing.T) {}";
            fs::write(path.with_file_name("test_test.go"), tests).expect("it can be written");
            let options = "--stage 2B --seed 1 --out report.html".split(' ');
            let judged = with_recent_go(command())
                .current_dir(&lab.folder)
                .args(ARGUMENTS)
                .args(options)
                .output()
                .expect("the program can be started");
            let summary = stdout(&judged);
            for words in ["shown       commits:", "part 2B passes"] {
                assert!(summary.contains(words), "{judged:?}");
            }
            for word in ["linearizable", "paused", "requests", "warning"] {
                assert!(!summary.contains(word), "{summary}");
            }
            let report = fs::read_to_string(lab.folder.join("report.html")).expect("it is written");
            assert!(
                report.contains(r#""label":"ok to "#) && report.contains(r#""implied_logs":[{"#)
            );
        }
    }
}
