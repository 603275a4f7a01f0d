//! Two copies of a site live through the same random history. One skips subscribers as usual, and the other visits all
//! of them in every round. Both must send the same mail after each step.

use std::collections::BTreeSet;

use harness::club::NewClub;
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use test_support::effort::cases;

use super::venture::{Venture, at};
use super::{Browser, DAY, between};

const HOUR: u64 = DAY / 24;
const NEIGHBOURS: [&str; 4] = ["Nia", "Ned", "Noa", "Nur"];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Propose,
    ProposeJointly,
    Agree,
    Abstain,
    Oppose,
    Object,
    Delegate,
    StartThread,
    Wait,
}

/// Each kind of step, with how often it appears in a history.
const STEPS: [(Step, usize); 9] = [
    (Step::Propose, 4),
    (Step::ProposeJointly, 2),
    (Step::Agree, 12),
    (Step::Abstain, 2),
    (Step::Oppose, 3),
    (Step::Object, 3),
    (Step::Delegate, 2),
    (Step::StartThread, 2),
    (Step::Wait, 10),
];

struct History {
    site: Venture,
    /// The venture's two partners, and then a club that decides by consent.
    clubs: [(String, Vec<Browser>); 3],
    random: StdRng,
}

impl History {
    async fn start(seed: u64) -> Self {
        let (site, hikers, swimmers) = Box::pin(Venture::running()).await;
        site.club.mail().await;
        let answers =
            NewClub::new("Neighbours", &NEIGHBOURS).with(&[("preset", "consensus-community")]);
        let neighbours = Box::pin(site.gather(&answers, &NEIGHBOURS)).await;
        site.club.mail().await;
        site.club.subscribe("Nia", "nia@example.org").await;
        site.club
            .subscribe_to("digest", "Hana", "hana@example.org")
            .await;
        let clubs = [
            (site.hikers.clone(), hikers.into()),
            (site.swimmers.clone(), swimmers.into()),
            neighbours,
        ];
        Self {
            site,
            clubs,
            random: StdRng::seed_from_u64(seed),
        }
    }

    fn steps(&mut self) -> Vec<Step> {
        let mut steps = Vec::new();
        for (step, count) in STEPS {
            for _ in 0..count {
                steps.insert(self.random.gen_range(0..=steps.len()), step);
            }
        }
        steps.splice(0..0, [Step::Propose, Step::ProposeJointly]);
        steps
    }

    /// Offers the step to each member in turn, from a random one on. Returns false if nobody can take it.
    async fn take(&mut self, step: Step) -> bool {
        if step == Step::Wait {
            self.site
                .wait(self.random.gen_range(5..60_u64) * HOUR)
                .await;
            return true;
        }
        let mut members = Vec::new();
        for (group, browsers) in &mut self.clubs {
            for browser in browsers {
                members.push((group.as_str(), browser));
            }
        }
        let first = self.random.gen_range(0..members.len());
        members.rotate_left(first);
        let text = format!("Idea {}", self.random.gen_range(0..1_000));
        for (group, member) in members {
            if Box::pin(attempt(&self.site, group, member, step, &text)).await {
                return true;
            }
        }
        false
    }

    /// Returns each mail's recipient, subject and text.
    async fn mail(&self) -> Vec<String> {
        let mut all = Vec::new();
        for mail in self.site.club.mail().await {
            let to = between(&mail, "To: ", "\n");
            let subject = between(&mail, "Subject: ", "\n");
            // The mailbox joins an encoded subject to the next header.
            let subject = subject.split("List-Unsubscribe").next().unwrap();
            let (_, body) = mail.split_once("\n\n").unwrap();
            // Links have the site's port and random tokens, and times of day depend on the number of blocks.
            let words = body
                .split_whitespace()
                .filter(|word| !word.trim_end_matches(':').contains(':'));
            all.push(format!(
                "{to}, {subject}: {}",
                Vec::from_iter(words).join(" ")
            ));
        }
        all.sort();
        all
    }

    fn visits(&self) -> u64 {
        self.site.club.relay.pages().unwrap().mail_visits()
    }
}

/// Returns false if the pages don't let this member take the step.
async fn attempt(
    site: &Venture,
    group: &str,
    member: &mut Browser,
    step: Step,
    text: &str,
) -> bool {
    let newest = format!("proposals/{}", site.view(group).await.proposals);
    let vote = |choice: &'static str| {
        (
            at(group, &newest),
            "vote1",
            vec![("choice", choice), ("reason", text)],
        )
    };
    let propose = |group: &str| {
        (
            at(group, "propose/statement"),
            "review",
            vec![("title", text)],
        )
    };
    let (path, form, fields) = match step {
        Step::Propose => propose(group),
        Step::ProposeJointly => propose(&site.venture),
        Step::Agree => vote("yes"),
        Step::Abstain => vote("abstain"),
        Step::Oppose => vote("no"),
        Step::Object => vote("block"),
        Step::Delegate => (
            at(group, "do/delegate"),
            "review",
            vec![("seat", "2"), ("until", "2026-03-01")],
        ),
        Step::StartThread => (
            at(group, "threads/new"),
            "thread",
            vec![("title", text), ("text", text)],
        ),
        Step::Wait => unreachable!("no member takes this step"),
    };
    // A refused form would count as an edit, after which nobody in the group is skipped.
    let offer = match fields[0] {
        ("choice", choice) => choice,
        _ => form,
    };
    if !member
        .open(&path)
        .await
        .html
        .contains(&format!("value=\"{offer}\""))
    {
        return false;
    }
    member.send(form, &fields).await;
    if member.path.starts_with("/sign/") {
        site.club.while_polling(member.sign()).await;
    }
    member.path != path
}

#[tokio::test]
async fn skipping_subscribers_changes_no_mail() {
    let mut taken = BTreeSet::new();
    for seed in 0..cases(1, 8) {
        let mut skipping = History::start(seed).await;
        let mut rounds = Vec::new();
        for step in skipping.steps() {
            if skipping.take(step).await {
                taken.insert(step);
            }
            rounds.push(skipping.mail().await);
        }
        let visits = skipping.visits();
        skipping.site.club.relay.stop().await.unwrap();

        let mut full = History::start(seed).await;
        for (number, step) in full.steps().into_iter().enumerate() {
            full.take(step).await;
            // This makes the mailer forget who is up to date.
            full.site
                .club
                .relay
                .pages()
                .unwrap()
                .leave_mail_to_leader()
                .await;
            assert_eq!(
                rounds[number],
                full.mail().await,
                "seed {seed}, step {number}: {step:?}"
            );
        }
        let mails = rounds.concat().len();
        assert!(mails > 30, "seed {seed} sent only {mails} mails");
        assert!(visits < full.visits(), "seed {seed} skipped nobody");
    }
    assert_eq!(Vec::from_iter(taken), STEPS.map(|(step, _)| step));
}
