//! Prints the tables of findings (the abilities that passing runs did and did not demonstrate) and of costs.

use raftarium_judge::evidence::{Finding, Status};
use raftarium_judge::stages::Cost;

use crate::terminal::{GOOD, LABEL, Text, UNSURE};

/// Prints a row for each finding. A gap comes with the way to close it.
pub(super) fn print<'a>(findings: impl Iterator<Item = &'a Finding>, text: &mut Text) {
    for finding in findings {
        let (style, status) = match finding.status {
            Status::Shown => (GOOD, "shown"),
            Status::NotShown => (UNSURE, "not shown"),
            Status::NotTested => (UNSURE, "not tested"),
            Status::Warning => (UNSURE, "warning"),
            Status::Measured => (LABEL, "measured"),
        };
        let advice = finding
            .advice
            .filter(|_| style == UNSURE)
            .map_or_else(String::new, |advice| format!(". {advice}"));
        let status = text.paint(style, &format!("{status:<10}"));
        text.wrap(
            14,
            &format!("  {status}  {}: {}{advice}", finding.topic, finding.text),
        );
    }
}

/// Prints a row for each cost of a stage, beside its target.
pub(super) fn print_costs(costs: &[&Cost], text: &mut Text) {
    for Cost {
        label,
        value,
        target,
        unit,
        is_met,
        ..
    } in costs
    {
        let verdict = if *is_met {
            format!("meets the target of {target}")
        } else {
            format!("is above the target of {target} but fails no stage")
        };
        text.wrap(
            14,
            &format!(
                "  {}        {label}: {value} {unit}, which {verdict}",
                text.paint(LABEL, "cost")
            ),
        );
    }
}

/// Returns the end of the verdict's line, such as `. Not tested: restarts`. It is empty if everything was shown.
pub(super) fn gaps(findings: &[Finding]) -> String {
    let gap = |(status, label)| {
        let gaps = findings.iter().filter(|finding| finding.status == status);
        let topics: Vec<String> = gaps.map(|finding| finding.topic.to_string()).collect();
        (!topics.is_empty()).then(|| format!(". {label}: {}", topics.join(", ")))
    };
    let labels = [
        (Status::NotShown, "Not shown"),
        (Status::NotTested, "Not tested"),
        (Status::Warning, "Warning"),
    ];
    labels.into_iter().filter_map(gap).collect()
}
