//! Compares the figures of the books with the model, wherever a page or the API shows them.

use harness::venture::at;
use harness::venture::books::PAY;

use super::history::{History, Payer, Stage};

const AVAILABLE: &str = "Available to spend";
const WAITING: &str = "Under review or waiting";
const UNPAID: &str = "Approved but not yet paid";
/// The markup that follows a label, unless it heads a column.
const LABEL_ENDS: [&str; 4] = ["</small>", "</a>:", "</span>", " <small>"];

/// In dollars.
struct Figures {
    balance: u64,
    waiting: u64,
    unpaid: u64,
}

impl Figures {
    fn of(history: &History) -> Self {
        let sum = |stage: Stage| -> u64 {
            let payments = history.payments.iter();
            let matching = payments.filter(|payment| payment.stage == stage);
            matching.map(|payment| payment.dollars).sum()
        };
        let opening_balance = match history.payer {
            Payer::Team => 1_000,
            Payer::Venture => 600,
        };
        let unpaid = sum(Stage::AwaitingTransfer);
        Self {
            balance: opening_balance - unpaid - sum(Stage::Paid),
            waiting: sum(Stage::UnderReview),
            unpaid,
        }
    }

    const fn labelled(&self) -> [(&'static str, u64); 3] {
        [
            (AVAILABLE, self.balance - self.waiting),
            (WAITING, self.waiting),
            (UNPAID, self.unpaid),
        ]
    }
}

/// Returns the dollars that follow each use of a label.
fn shown(html: &str, label: &str) -> Vec<u64> {
    let start = format!(">{label}");
    let mut amounts = Vec::new();
    for rest in html.split(&start).skip(1) {
        if LABEL_ENDS.iter().any(|end| rest.starts_with(end)) {
            let (_, amount) = rest.split_once('$').unwrap();
            let (amount, _) = amount.split_once('<').unwrap();
            amounts.push(amount.replace(',', "").parse().unwrap());
        }
    }
    amounts
}

async fn compare_pages(history: &mut History, figures: &Figures) {
    let (group, story) = (history.group(), history.story());
    let pages = [
        ("treasury", &[WAITING, UNPAID][..]),
        ("books", &[AVAILABLE, UNPAID][..]),
        ("report", &[UNPAID][..]),
    ];
    let [treasurer, member, _] = &mut history.hikers;
    let mut readers = vec![treasurer, member];
    if history.payer == Payer::Venture {
        readers.push(&mut history.swimmers[1]);
    }
    for reader in readers {
        for (page, required) in pages {
            let html = reader.open(&at(&group, page)).await.shows(200, "").main();
            for (label, dollars) in figures.labelled() {
                let amounts = shown(html, label);
                let is_missing = amounts.is_empty() && dollars > 0 && required.contains(&label);
                assert!(
                    !is_missing && amounts.iter().all(|amount| *amount == dollars),
                    "{story}: {page} has {amounts:?} for {label}, and not {dollars}"
                );
            }
        }
    }
    // An oversight group reads the Money tab too.
    let outsider = history.swimmers[2].open(&at(&group, "treasury")).await;
    let html = outsider.shows(200, "").main();
    for (label, dollars) in figures.labelled() {
        for amount in shown(html, label) {
            assert_eq!(amount, dollars, "{story}: {label}");
        }
    }
}

pub(super) async fn compare(history: &mut History) {
    let figures = Figures::of(history);
    Box::pin(compare_pages(history, &figures)).await;

    let (group, story) = (history.group(), history.story());
    let treasurer = &mut history.hikers[0];
    let has_task = treasurer.open("/").await.html.contains(PAY);
    assert_eq!(has_task, figures.unpaid > 0, "{story}");
    let route = format!("/api/v1/groups/{group}/books");
    let (_, books) = treasurer.api_get(&route).await;
    let cents = |amount: &serde_json::Value| amount.as_str().unwrap().parse::<u64>().unwrap();
    let payments = books["to_pay"].as_array().unwrap().iter();
    let unpaid: u64 = payments.map(|payment| cents(&payment["amount"])).sum();
    assert_eq!(
        [cents(&books["balance"]), unpaid],
        [figures.balance * 100, figures.unpaid * 100],
        "{story}"
    );
}
