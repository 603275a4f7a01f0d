//! Compares the state that each page, feed, mail and REST answer gives for a payment with the model's.

use harness::venture::at;

use super::history::{History, Payer, Payment, Stage};
use crate::{Browser, between};

const LABELS: [(Stage, &str); 5] = [
    (Stage::Rejected, "rejected"),
    (Stage::UnderReview, "under review"),
    (Stage::Vetoed, "vetoed"),
    (Stage::AwaitingTransfer, "waiting for transfer"),
    (Stage::Paid, "done"),
];

/// Returns the stages that a text names. "Passed" on its own names none of them, and so gives `None`.
fn stages_in(text: &str) -> Vec<Option<Stage>> {
    let named = LABELS.iter().filter(|(_, label)| text.contains(label));
    let mut stages: Vec<_> = named.map(|(stage, _)| Some(*stage)).collect();
    if stages.is_empty() && text.contains("passed") {
        stages.push(None);
    }
    stages
}

fn without_tags(html: &str) -> String {
    let texts = html
        .split('<')
        .map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    texts.collect::<Vec<_>>().join(" ")
}

struct Comparison<'a> {
    payments: &'a [Payment],
    story: &'a str,
}

impl Comparison<'_> {
    /// Checks a text that must give a payment's state, unless members are still voting.
    #[track_caller]
    fn states(&self, place: &str, text: &str, payment: &Payment) {
        let expected = LABELS.iter().filter(|(stage, _)| *stage == payment.stage);
        let expected: Vec<_> = expected.map(|(stage, _)| Some(*stage)).collect();
        assert_eq!(
            stages_in(text),
            expected,
            "{}: {place} says {text:?} of {}",
            self.story,
            payment.title
        );
    }

    /// Checks each item that names a payment and gives a state, and returns their number.
    fn items(&self, place: &str, items: &[String]) -> usize {
        let mut count = 0;
        for item in items.iter().filter(|item| !stages_in(item).is_empty()) {
            for payment in self.payments {
                if item.contains(&payment.title) {
                    self.states(place, item, payment);
                    count += 1;
                }
            }
        }
        count
    }

    /// Like [`Self::items`], for the rows of a page or the entries of a feed.
    async fn list(&self, reader: &mut Browser, path: &str) -> usize {
        let place = format!("{path} for {}", reader.name());
        let content = reader.open(path).await.shows(200, "").main();
        let (start, end) = if path.ends_with(".atom") {
            ("<entry", "</entry>")
        } else {
            ("<li class=\"row proposal-card", "</li>")
        };
        let items = content.split(start).skip(1);
        let items: Vec<_> = items
            .map(|rest| without_tags(between(rest, ">", end)))
            .collect();
        self.items(&place, &items)
    }

    /// Checks a payment's own page, its record, and the REST answer that the command line prints.
    async fn own_pages(&self, reader: &mut Browser, group: &str, payment: &Payment) {
        let path = at(group, &format!("proposals/{}", payment.number));
        let place = format!("{path} for {}", reader.name());
        let (_, details) = reader.api_get(&format!("/api/v1{path}")).await;
        self.states(
            &format!("/api/v1{place}"),
            details["state_text"].as_str().unwrap(),
            payment,
        );
        let html = &reader.open(&path).await.shows(200, "").html;
        let top = ["live-chips", "live-banners"]
            .map(|id| between(html, &format!("id=\"{id}\""), "</div>"));
        let top = without_tags(&top.concat());
        self.states(&place, &top, payment);
        let mentions: usize = LABELS
            .iter()
            .map(|(_, label)| top.matches(label).count())
            .sum();
        assert!(
            mentions <= 1,
            "{}: {place} repeats itself: {top}",
            self.story
        );
        if payment.stage != Stage::Voting {
            let html = &reader.open(&format!("{path}/record")).await.html;
            let status = between(html, "<dt>Status</dt>", "</dd>");
            self.states(&format!("the record of {place}"), status, payment);
        }
    }
}

pub(super) async fn compare(history: &mut History) {
    let story = history.story();
    let group = history.group();
    let comparison = Comparison {
        payments: &history.payments,
        story: &story,
    };
    let stages = || comparison.payments.iter().map(|payment| payment.stage);
    let decided = stages().filter(|stage| *stage != Stage::Voting).count();
    let site = &history.site;
    let readers = [
        (&mut history.hikers[2], &site.hikers, &history.feeds[0]),
        (&mut history.swimmers[2], &site.swimmers, &history.feeds[1]),
    ];
    for (reader, club, feed) in readers {
        for payment in comparison.payments {
            comparison.own_pages(reader, &group, payment).await;
        }
        let listed = comparison.list(reader, &at(&group, "proposals")).await;
        assert_eq!(listed, decided, "{story}: the list for {}", reader.name());
        for path in ["/".to_owned(), format!("/groups/{club}")] {
            comparison.list(reader, &path).await;
        }
        let in_feed = comparison.list(reader, feed).await;
        if history.payer == Payer::Team && *club == site.swimmers {
            let reviewed = comparison.list(reader, &at(club, "house")).await;
            let is_past = |stage: &Stage| {
                matches!(stage, Stage::Vetoed | Stage::AwaitingTransfer | Stage::Paid)
            };
            assert_eq!(reviewed, stages().filter(is_past).count(), "{story}");
        } else {
            assert!(
                in_feed >= decided,
                "{story}: the feed for {}",
                reader.name()
            );
        }
    }
    comparison.list(&mut history.hikers[0], "/").await;
    let mail = site.club.mail_by_morning().await.concat();
    let lines: Vec<_> = mail.lines().map(str::to_owned).collect();
    history.mailed_states += comparison.items("a mail", &lines);
}
