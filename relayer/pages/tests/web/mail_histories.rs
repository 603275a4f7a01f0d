//! Two copies of a site live through the same random history. One skips subscribers as usual, and the other visits all
//! of them in every round. Both must send the same mail after each step.

use std::collections::BTreeSet;

use harness::browser::form;
use harness::club::NewClub;
use harness::site::start_relay;
use harness::venture::{Venture, at};
use rand::rngs::StdRng;
use rand::{Rng, SeedableRng};
use test_support::effort::cases;

use super::idle_mail::rowers::Rowers;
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
    Comment,
    CommentJointly,
    CommentInThread,
    Reply,
    Mention,
    StartPoll,
    AnswerPoll,
    RecordIncome,
    RecordCharge,
    ConfirmEntry,
    DiscardEntry,
    Join,
    Restart,
    Wait,
}

/// Each kind of step, with how often it appears in a thorough history. A quick one has half as many.
const STEPS: [(Step, usize); 22] = [
    (Step::Propose, 4),
    (Step::ProposeJointly, 2),
    (Step::Agree, 12),
    (Step::Abstain, 2),
    (Step::Oppose, 3),
    (Step::Object, 3),
    (Step::Delegate, 2),
    (Step::StartThread, 2),
    (Step::Comment, 3),
    (Step::CommentJointly, 2),
    (Step::CommentInThread, 2),
    (Step::Reply, 3),
    (Step::Mention, 2),
    (Step::StartPoll, 1),
    (Step::AnswerPoll, 2),
    (Step::RecordIncome, 4),
    (Step::RecordCharge, 1),
    (Step::ConfirmEntry, 4),
    (Step::DiscardEntry, 1),
    (Step::Join, 2),
    (Step::Restart, 1),
    (Step::Wait, 10),
];

struct History {
    site: Venture,
    /// The venture's two partners, and then a club that decides by consent.
    clubs: [(String, Vec<Browser>); 3],
    rowers: Rowers,
    random: StdRng,
    visits: u64,
}

impl History {
    async fn start(seed: u64) -> Self {
        let (site, hikers, swimmers) = Box::pin(Venture::running()).await;
        site.club.mail().await;
        let answers =
            NewClub::new("Neighbours", &NEIGHBOURS).with(&[("preset", "consensus-community")]);
        let mut neighbours = Box::pin(site.gather(&answers, &NEIGHBOURS)).await;
        let (group, members) = &mut neighbours;
        let title = [("title", "Quiet hours")];
        site.act(
            &mut members[0],
            &at(group, "propose/statement"),
            "review",
            &title,
        )
        .await;
        site.club.mail().await;
        let rowers = Box::pin(Rowers::found(&site)).await;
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
            rowers,
            random: StdRng::seed_from_u64(seed),
            visits: 0,
        }
    }

    fn steps(&mut self) -> Vec<Step> {
        let mut steps = Vec::new();
        for (step, count) in STEPS {
            for _ in 0..cases(count.div_ceil(2), count) {
                steps.insert(self.random.gen_range(0..=steps.len()), step);
            }
        }
        // These give the later steps something to act on.
        let first = [
            Step::Object,
            Step::Propose,
            Step::ProposeJointly,
            Step::StartThread,
            Step::Comment,
            Step::StartPoll,
            Step::AnswerPoll,
            Step::RecordIncome,
            Step::DiscardEntry,
        ];
        steps.splice(0..0, first);
        steps
    }

    /// Also returns whether anybody could take the step.
    async fn after(mut self, step: Step) -> (Self, bool) {
        let mut is_taken = true;
        match step {
            Step::Wait => {
                self.site
                    .wait(self.random.gen_range(5..60_u64) * HOUR)
                    .await
            }
            Step::Join => is_taken = self.rowers.admit_next(&self.site).await,
            Step::Restart => {
                self.site.club.site.relay.stop().await.unwrap();
                let relay =
                    start_relay(&self.site.club.site.world, &self.site.club.site.config, "");
                self.site.club.site.relay = Box::pin(relay).await;
            }
            _ => is_taken = self.offer(step).await,
        }
        (self, is_taken)
    }

    /// Offers the step to each member in turn, from a random one on. Returns false if nobody can take it.
    async fn offer(&mut self, step: Step) -> bool {
        let mut members = Vec::new();
        let rowers = (&self.rowers.group, &mut self.rowers.members);
        let others = self
            .clubs
            .iter_mut()
            .map(|(group, browsers)| (&*group, browsers));
        for (group, browsers) in others.chain([rowers]) {
            for browser in browsers {
                members.push((group.as_str(), browser));
            }
        }
        let first = self.random.gen_range(0..members.len());
        members.rotate_left(first);
        let number = self.random.gen_range(0..1_000);
        for (group, member) in members {
            if Box::pin(attempt(&self.site, group, member, step, number)).await {
                return true;
            }
        }
        false
    }

    /// Returns each mail's recipient, subject and text.
    async fn mail(&mut self) -> Vec<String> {
        let pages = self.site.club.relay.site().unwrap();
        let earlier_visits = pages.mailer.visits();
        let mails = self.site.club.mail().await;
        self.visits += pages.mailer.visits() - earlier_visits;
        let mut all = Vec::new();
        for mail in mails {
            let to = between(&mail, "To: ", "\n");
            let subject = between(&mail, "Subject: ", "\n");
            // The mailbox joins an encoded subject to the next header.
            let subject = subject.split("List-Unsubscribe").next().unwrap();
            let (_, body) = mail.split_once("\n\n").unwrap();
            // Links have the site's port and random tokens, and times of day depend on the number of blocks.
            // A reference for dues depends on the group's address.
            let lines = body.lines().filter(|line| !line.contains(" RF"));
            let words = lines
                .flat_map(str::split_whitespace)
                .filter(|word| !word.trim_end_matches(':').contains(':'));
            all.push(format!(
                "{to}, {subject}: {}",
                words.collect::<Vec<_>>().join(" ")
            ));
        }
        all.sort();
        all
    }
}

/// A page, the start of a form's ID, and its fields.
type Submission = (String, &'static str, Vec<(&'static str, String)>);

/// `number` varies the texts and the people that they name.
async fn submission(site: &Venture, group: &str, step: Step, number: usize) -> Submission {
    let owned = |path: String, form: &'static str, fields: &[(&'static str, &str)]| {
        let fields = fields
            .iter()
            .map(|(name, value)| (*name, (*value).to_owned()));
        (path, form, fields.collect())
    };
    let text = &format!("Idea {number}");
    let seat = &(1 + number % 3).to_string();
    let newest = async |group| {
        at(
            group,
            &format!("proposals/{}", site.view(group).await.proposals),
        )
    };
    let proposal = newest(group).await;
    let vote = |choice| {
        owned(
            proposal.clone(),
            "vote1",
            &[("choice", choice), ("reason", text)],
        )
    };
    let propose = |group| owned(at(group, "propose/statement"), "review", &[("title", text)]);
    let comment = |path, words: &str| owned(path, "post", &[("words", words)]);
    let books = |form, fields: &[_]| owned(at(group, "books"), form, fields);
    let entry = [
        ("amount", "10"),
        ("income-for", text.as_str()),
        ("date", "2026-01-01"),
    ];
    match step {
        Step::Propose => propose(group),
        Step::ProposeJointly => propose(&site.venture),
        Step::Agree => vote("yes"),
        Step::Abstain => vote("abstain"),
        Step::Oppose => vote("no"),
        Step::Object => vote("block"),
        Step::Delegate => owned(
            at(group, "do/delegate"),
            "review",
            &[("seat", "2"), ("until", "2026-03-01")],
        ),
        Step::StartThread => owned(
            at(group, "threads/new"),
            "thread",
            &[("title", text), ("text", text)],
        ),
        Step::Comment | Step::Reply => comment(proposal.clone(), text),
        Step::CommentJointly => comment(newest(&site.venture).await, text),
        Step::CommentInThread => comment(at(group, "talk"), text),
        Step::Mention => comment(
            proposal.clone(),
            &format!("{text}, @Hugo, @Sue, @Nur and @Rue"),
        ),
        Step::StartPoll => owned(
            at(group, "polls"),
            "poll",
            &[
                ("poll-question", text),
                ("choices", "Yes\nNo"),
                ("period", "7"),
            ],
        ),
        Step::AnswerPoll => owned(at(group, "polls"), "answer", &[("poll-answer", "0")]),
        Step::RecordIncome => books(
            "record-income",
            &[&entry[..], &[("payer", seat.as_str())]].concat(),
        ),
        Step::RecordCharge => books("record-charge", &entry),
        Step::ConfirmEntry => books("confirm-entry", &[]),
        Step::DiscardEntry => books(
            "confirm-entry",
            &[
                ("discard-reason", text.as_str()),
                ("button", "discard-entry"),
            ],
        ),
        Step::Join | Step::Restart | Step::Wait => unreachable!("no form takes this step"),
    }
}

/// Returns the number that follows the first `start` on a page.
fn number_after(page: &Browser, start: &str) -> Option<String> {
    let mut parts = page.html.split(start).skip(1);
    parts.find_map(|rest| {
        let digits: String = rest.chars().take_while(char::is_ascii_digit).collect();
        (!digits.is_empty()).then_some(digits)
    })
}

/// Returns false if the pages don't let this member take the step.
async fn attempt(
    site: &Venture,
    group: &str,
    member: &mut Browser,
    step: Step,
    number: usize,
) -> bool {
    let (path, mut id, mut fields) = submission(site, group, step, number).await;
    member.open(&path).await;
    let list = match step {
        Step::CommentInThread => Some("threads/"),
        Step::AnswerPoll => Some("polls/"),
        _ => None,
    };
    if let Some(list) = list.map(|list| at(group, list)) {
        let Some(item) = number_after(member, &list) else {
            return false;
        };
        member.open(&format!("{list}{item}")).await;
    }
    if step == Step::Reply {
        let Some(parent) = number_after(member, "id=\"comment-") else {
            return false;
        };
        fields.push(("reply-to", parent));
    }
    // A refused form can count as an edit, after which nobody in the group is skipped.
    let offer = match fields.first() {
        Some(("choice", choice)) => choice,
        _ => id,
    };
    if !member.html.contains(&format!("value=\"{offer}")) {
        return false;
    }
    let full_id;
    if id == "confirm-entry" {
        full_id = form(member, id);
        id = &full_id;
    }
    let fields: Vec<_> = fields
        .iter()
        .map(|(name, value)| (*name, value.as_str()))
        .collect();
    member.send(id, &fields).await;
    if member.path.starts_with("/sign/") {
        site.club.while_polling(member.sign()).await;
    }
    member.status == 200
}

#[tokio::test]
async fn skipping_subscribers_changes_no_mail() {
    let mut taken = BTreeSet::new();
    for seed in 0..cases(1, 8) {
        let mut skipping = History::start(seed).await;
        let mut rounds = Vec::new();
        for step in skipping.steps() {
            let is_taken;
            (skipping, is_taken) = Box::pin(skipping.after(step)).await;
            if is_taken {
                taken.insert(step);
            }
            rounds.push(skipping.mail().await);
        }
        let skipping_visits = skipping.visits;
        skipping.site.club.site.relay.stop().await.unwrap();

        let mut full = History::start(seed).await;
        for (number, step) in full.steps().into_iter().enumerate() {
            (full, _) = Box::pin(full.after(step)).await;
            // This makes the mailer forget who is up to date.
            full.site
                .club
                .site
                .relay
                .site()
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
        assert!(
            skipping_visits < full.visits / 2,
            "seed {seed} skipped nobody"
        );
    }
    assert_eq!(
        taken.into_iter().collect::<Vec<_>>(),
        STEPS.map(|(step, _)| step)
    );
}
