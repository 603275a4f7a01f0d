//! Tests that the metrics are exported, and that the alerts use only those.

use super::*;

#[test]
fn metrics_are_exported_by_name() {
    let metrics = Metrics::new();
    metrics.blocks_read.inc_by(3);
    metrics.job_done("roll_up");
    metrics.job_done("roll_up");
    metrics.job_failed("fan_out");
    metrics.roll_up_lag.observe(1.5);
    metrics.balance("wasm1a", "ustake", 250_000);
    metrics.spent("wasm1g", "roll_up", 7);
    metrics.spent("wasm1g", "roll_up", 5);
    let text = metrics.clone().text().unwrap();
    for line in [
        "folkmoot_chain_blocks_read_total 3",
        "folkmoot_duties_done_total{kind=\"roll_up\"} 2",
        "folkmoot_duties_failed_total{kind=\"fan_out\"} 1",
        "folkmoot_roll_up_lag_seconds_bucket{le=\"2.0\"} 1",
        "folkmoot_account_balance{address=\"wasm1a\",denom=\"ustake\"} 250000.0",
        "folkmoot_fees_spent_total{group=\"wasm1g\",kind=\"roll_up\"} 12.0",
        "folkmoot_ballots_received_total 0",
    ] {
        assert!(
            text.lines().any(|found| found == line),
            "{line} is missing in\n{text}"
        );
    }
}

/// Encodes all metrics, with one sample for each labelled metric.
fn everything() -> String {
    let metrics = Metrics::new();
    metrics.job_done("roll_up");
    metrics.job_failed("roll_up");
    metrics.set_missed(&[JobOutcome {
        key: String::new(),
        group: "wasm1g".to_owned(),
        kind: "roll_up".to_owned(),
        proposal: Some(1),
        sentence: String::new(),
        missed_at: Some(5),
    }]);
    metrics.set_funds(&[Funds::default()]);
    let peer = "http://b:1".to_owned();
    metrics.peer_up.get_or_create(&PeerLabels { peer }).set(1);
    metrics.undone("roll_up", 1, 5);
    metrics.decided("passed");
    metrics.checked("mail", 1);
    metrics.balance("wasm1a", "ustake", 1);
    metrics.refused("too-many-requests");
    metrics.spent("wasm1g", "roll_up", 7);
    let request = RequestLabels {
        node: "http://a:1".to_owned(),
        method: "status",
    };
    metrics.node_requests.get_or_create(&request).inc();
    let link = LinkLabels {
        link: "wasm1p".to_owned(),
        group: "wasm1g".to_owned(),
    };
    metrics.link_waiting_oldest.get_or_create(&link).set(1);
    metrics.text().unwrap()
}

/// Finds the metric names in a text.
fn named(text: &str) -> Vec<&str> {
    let starts = text
        .match_indices("folkmoot_")
        .map(|(start, _)| &text[start..]);
    let is_name = |c: char| c == '_' || c.is_ascii_lowercase();
    starts
        .map(|rest| &rest[..rest.find(|c| !is_name(c)).unwrap_or(rest.len())])
        .collect()
}

#[test]
fn alerts_and_the_dashboard_use_only_existing_metrics() {
    let shown = everything();
    let samples = shown.lines().filter(|line| !line.starts_with('#'));
    let there: Vec<&str> = samples
        .flat_map(|line| named(line).into_iter().take(1))
        .collect();
    let files = [
        include_str!("../../../../operations/alerts.yml"),
        include_str!("../../../../operations/board.json"),
    ];
    for file in files {
        let names = named(file);
        assert!(names.len() > 5, "{names:?}");
        for name in names {
            assert!(there.contains(&name), "{name} is not among {there:?}");
        }
    }
}
