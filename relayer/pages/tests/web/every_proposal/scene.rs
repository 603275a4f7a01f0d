//! Runs the cases in one group, and collects everything that goes wrong.

use std::collections::BTreeSet;
use std::num::NonZeroU32;

use folkmoot_rules::Status;
use harness::venture::{Planned, Venture, at};
use serde_json::{Value, json};

use super::cases::{CASES, Case, Effect, Extra, LAST_CASES, PAYMENT};
use super::crawl::{Findings, kind_of, links};
use super::form::{action, fill_in};
use super::votes::Voters;
use crate::plain_words::visible_text;
use crate::{Browser, DAY, between, ethereum};

const DIVERS: [&str; 3] = ["Di", "Dan", "Dot"];
const ANGLERS: [&str; 3] = ["Al", "Amy", "Ava"];
const NEWCOMER: &str = "Nia";

pub(super) struct Scene {
    site: Venture,
    group: String,
    /// The name of the member who proposes.
    proposer: &'static str,
    voters: Voters,
    findings: Findings,
    covered: BTreeSet<String>,
}

/// Describes the page that a member got instead of the expected one.
fn unexpected(member: &Browser) -> String {
    let main = member.html.split("<main").last().unwrap();
    let text = visible_text(&format!("<main{main}"));
    let words: Vec<_> = text.split_whitespace().take(90).collect();
    format!(
        "{} {}: {}",
        member.status,
        kind_of(&member.path),
        words.join(" ")
    )
}

impl Scene {
    /// `groups` are all that take part in the decisions of `group`, each with its voting members.
    pub(super) async fn new(
        site: Venture,
        group: &str,
        proposer: &'static str,
        groups: &[(&str, &[&'static str])],
    ) -> Self {
        // The proposer signs an order and a ballot for every case, and the daily limit doesn't follow the chain's clock.
        let restart = site.restarted(async |_, config| {
            config.limits.max_acts_per_day = NonZeroU32::new(10_000).unwrap();
        });
        let site = Box::pin(restart).await;
        let mut voters = Voters::default();
        voters.add(&site, group, &[]).await;
        for (address, members) in groups {
            voters.add(&site, address, members).await;
        }
        for (name, members) in [("Divers", DIVERS), ("Anglers", ANGLERS)] {
            let (address, _) = site.found("/found/group", &[("name", name)], members).await;
            voters.add(&site, &address, &members).await;
        }
        Self {
            site,
            group: group.to_owned(),
            proposer,
            voters,
            findings: Findings::default(),
            covered: BTreeSet::new(),
        }
    }

    /// Fails with every problem at once. `expected` are kinds of proposal that this group must offer.
    #[expect(clippy::print_stdout, reason = "a failed test shows what it covered")]
    pub(super) async fn check(mut self, expected: &[&str]) {
        let mut member = self.site.signed_in(self.proposer).await;
        for cases in [CASES, LAST_CASES] {
            self.findings.crawl(&mut member, &self.group).await;
            for case in cases {
                if let Err(problem) = Box::pin(self.run(&mut member, case)).await {
                    self.covered.insert(case.kind.to_owned());
                    let problem = format!("{}: {problem}", case.kind);
                    self.findings.problems.insert(problem);
                    self.voters.pass_all(&self.site).await;
                }
            }
        }
        let mut problems: Vec<_> = self.findings.problems.into_iter().collect();
        for kind in self.findings.offered.difference(&self.covered) {
            problems.push(format!("{kind} is offered, but no case has submitted it"));
        }
        for kind in expected
            .iter()
            .filter(|kind| !self.covered.contains(**kind))
        {
            problems.push(format!("{kind} isn't offered"));
        }
        println!("{} pages, and {:?}", self.findings.pages, self.covered);
        assert!(problems.is_empty(), "\n{}", problems.join("\n"));
    }

    /// Runs only the cases of these kinds, which the group must offer.
    pub(super) async fn check_only(mut self, kinds: &[&str]) {
        let mut member = self.site.signed_in(self.proposer).await;
        for kind in kinds {
            let case = CASES.iter().find(|case| case.kind == *kind).unwrap();
            Box::pin(self.run(&mut member, case)).await.expect(kind);
            assert!(self.covered.contains(*kind), "{kind} isn't offered");
        }
        assert_eq!(self.findings.problems, BTreeSet::new());
    }

    async fn run(&mut self, proposer: &mut Browser, case: &Case) -> Result<(), String> {
        match case.extra {
            Extra::FailedPayment => self.overspend(proposer).await?,
            Extra::JointProposal => self.propose_jointly(proposer).await?,
            Extra::Stake | Extra::ContestedStake => self.stake(proposer, case.extra).await?,
            Extra::AnglersLeave => self.disband_anglers().await,
            _ => {}
        }
        let mut other = self.other_proposer(case.extra).await;
        let member = other.as_mut().unwrap_or(proposer);
        let Some(link) = self.find_link(member, case).await else {
            return Ok(());
        };
        if matches!(case.effect, Effect::Pays(_)) && !self.covered.contains("propose/spend") {
            // A payment that was under review from the start must not count towards this one.
            self.site.wait(30 * DAY).await;
        }
        self.covered.insert(case.kind.to_owned());
        let before = self.measure(member, case.effect).await;
        member.open(&link).await;
        self.send(member, case.form, case.answers).await?;
        if case.form == "save-rule" {
            self.send(member, "review", &[]).await?;
        }
        match case.extra {
            Extra::Link(recipient) => self.answer_link(member, recipient).await?,
            _ => self.sign(member).await?,
        }
        if case.extra == Extra::Election {
            self.elect(member).await?;
        }
        self.pass().await?;
        let after = self.measure(member, case.effect).await;
        let has_effect = match case.effect {
            Effect::More(..) | Effect::Shows(..) | Effect::Linked(..) => after > before,
            Effect::Fewer(..) => after < before,
            Effect::Pays(cents) => after + cents == before,
            Effect::Adds(cents) => after == before + cents,
        };
        if !has_effect {
            return Err(format!("no {:?}: {before} became {after}", case.effect));
        }
        if case.kind == "funding/round" {
            // Until the round ends, payments come from its small pool.
            self.site.wait(31 * DAY).await;
        }
        if case.extra == Extra::Committee {
            let committees = self.query("subgroups").await;
            let newest = committees.as_array().unwrap().last().unwrap();
            let path = format!(
                "/api/v1/groups/{}/meetings",
                newest["group"].as_str().unwrap()
            );
            let is_served = async || member.api_get(&path).await.0 != 404;
            let club = &self.site.club;
            club.while_polling(club.world.until("it is served", is_served))
                .await;
        }
        if case.extra == Extra::Contest {
            let mut newcomer = self.site.signed_in(NEWCOMER).await;
            newcomer.open(&at(&self.group, "do/contest-recovery")).await;
            self.send(&mut newcomer, "review", &[]).await?;
            self.sign(&mut newcomer).await?;
        }
        Ok(())
    }

    async fn other_proposer(&self, extra: Extra) -> Option<Browser> {
        let name = match extra {
            Extra::ByTheDivers => DIVERS[0],
            // The usual proposer is the representative, who withdraws without a vote.
            Extra::JointProposal => *self.voters.of(&self.group).get(1)?,
            _ => return None,
        };
        Some(self.site.signed_in(name).await)
    }

    async fn find_link(&mut self, member: &mut Browser, case: &Case) -> Option<String> {
        let from = match case.from {
            "{joint}" => {
                let uplinks = self.query("uplinks").await;
                self.site.newest(uplinks[0]["group"].as_str()?).await
            }
            page => at(&self.group, &self.expand(page).await),
        };
        member.open(&from).await;
        self.findings.inspect(member);
        if case.kind == case.from {
            return action(&member.html, case.form).map(|_| member.path.clone());
        }
        // The tabs above the content lead to pages, whether or not those offer a proposal.
        let main = member.html.split("<main").last().unwrap();
        links(main)
            .into_iter()
            .find(|link| kind_of(link) == case.kind)
    }

    async fn query(&self, name: &str) -> Value {
        let query = match name {
            "proposals" => json!({ name: { "limit": 100 } }),
            "cycles" => json!({ name: { "denom": "books~USD" } }),
            _ => json!({ name: {} }),
        };
        let client = &self.site.club.world.client;
        client.smart(&self.group, &query).await.unwrap()
    }

    async fn measure(&self, member: &mut Browser, effect: Effect) -> u64 {
        match effect {
            Effect::More(query, text) | Effect::Fewer(query, text) => {
                let answer = self.query(query).await.to_string();
                answer.matches(text).count() as u64
            }
            Effect::Shows(page, text) => {
                let html = &member.open(&at(&self.group, page)).await.html;
                html.matches(text).count() as u64
            }
            Effect::Linked(links, status) => {
                let links = self.query(links).await;
                let other = links[0]["group"].as_str().unwrap();
                let query = json!({ "proposals": { "limit": 100 } });
                let client = &self.site.club.world.client;
                let proposals: Value = client.smart(other, &query).await.unwrap();
                proposals.to_string().matches(status).count() as u64
            }
            Effect::Pays(_) | Effect::Adds(_) => {
                let sums = self.query("sums").await;
                let cents = sums[0]["balance"]["amount"].as_str();
                cents.map_or(0, |cents| cents.parse().unwrap())
            }
        }
    }

    async fn expand(&self, answer: &str) -> String {
        match answer {
            "{lead}" => {
                let lead_time = self.site.view(&self.group).await.lead_time;
                lead_time.0.div_ceil(DAY).to_string()
            }
            "{date}" => {
                let at = self.site.club.world.now().await + 30 * DAY;
                let at = jiff::Timestamp::from_second(at.cast_signed()).unwrap();
                at.strftime("%Y-%m-%d").to_string()
            }
            "{code}" => {
                let mut phone = self.site.signed_in("Nia's new phone").await;
                phone
                    .open("/recover")
                    .await
                    .send("ask-guardians", &[])
                    .await;
                between(&phone.html, "class=\"well secret center\">", "<").to_owned()
            }
            "proposals/{proposal}" => {
                format!("proposals/{}", self.site.view(&self.group).await.proposals)
            }
            "invitations/{batch}" => {
                let batches = self.query("invitations").await;
                let newest = batches.as_array().unwrap().last();
                format!(
                    "invitations/{}",
                    newest.map_or(&Value::Null, |batch| &batch["batch"])
                )
            }
            _ if answer.contains("{newest}") => {
                let seats = self.query("seats").await;
                let newest = seats.as_array().unwrap().last().unwrap();
                answer.replace("{newest}", &newest["seat"].to_string())
            }
            _ => answer.replace("{key}", &ethereum(NEWCOMER).address()),
        }
    }

    /// Fills in a form on the current page, and sends it.
    async fn send(
        &mut self,
        member: &mut Browser,
        form: &str,
        answers: &[(&str, &str)],
    ) -> Result<(), String> {
        self.findings.inspect(member);
        let mut all = Vec::new();
        if !member.html.contains("type=\"hidden\" name=\"title\"") {
            all.push(("title".to_owned(), "A proposal".to_owned()));
        }
        for (name, answer) in answers {
            all.push((self.expand(name).await, self.expand(answer).await));
        }
        let values = fill_in(&member.html, form, &all)
            .map_err(|problem| format!("{problem} at {}", unexpected(member)))?;
        let values: Vec<_> = values
            .iter()
            .map(|(name, value)| (&**name, &**value))
            .collect();
        member.path = action(&member.html, form).unwrap();
        self.site
            .club
            .while_polling(member.send(form, &values))
            .await;
        match member.status {
            200 => Ok(()),
            _ => Err(unexpected(member)),
        }
    }

    async fn sign(&mut self, member: &mut Browser) -> Result<(), String> {
        if !member.path.starts_with("/sign/") {
            return Err(unexpected(member));
        }
        self.findings.inspect(member);
        let receipt = self
            .site
            .club
            .while_polling(member.sign())
            .await
            .path
            .clone();
        member.open(&receipt).await;
        self.findings.inspect(member);
        if !member.html.contains("data-state=\"counted\"") {
            return Err(unexpected(member));
        }
        Ok(())
    }

    async fn pass(&mut self) -> Result<(), String> {
        let proposals = self.voters.pass_all(&self.site).await;
        match proposals
            .iter()
            .find(|view| view.status != Status::Executed)
        {
            Some(view) => Err(format!("it is {:?}: {:?}", view.status, view.failure)),
            None => Ok(()),
        }
    }

    async fn overspend(&mut self, member: &mut Browser) -> Result<(), String> {
        member.open(&at(&self.group, "payments/new")).await;
        let answers = [PAYMENT, &[("amount", "1000000")]].concat();
        self.send(member, "review", &answers).await?;
        self.sign(member).await?;
        self.voters.pass_all(&self.site).await;
        Ok(())
    }

    async fn stake(&mut self, member: &mut Browser, extra: Extra) -> Result<(), String> {
        // "Pay in" is hidden until stakes are switched on. A group that can't have stakes may refuse.
        let switch = format!("/api/v1{}", at(&self.group, "books/stakes/switch"));
        member.api_post(&switch, &json!({ "is_on": true })).await;
        let money = at(&self.group, "treasury");
        let form = at(&self.group, "funding/pay-in");
        if !member.open(&money).await.html.contains(&form) {
            return Ok(());
        }
        member.open(&form).await;
        self.send(member, "review", &[("amount", "10"), ("for-round", "10")])
            .await?;
        self.sign(member).await?;
        if extra == Extra::Stake {
            return Ok(());
        }
        let mut other = self.site.signed_in(self.voters.of(&self.group)[1]).await;
        let html = &other.open(&money).await.html;
        let stake = between(between(html, "id=\"form-con", " "), "-stake", "\"").to_owned();
        other.path = at(&self.group, "funding/waiting");
        other.send(&format!("contest-stake{stake}"), &[]).await;
        self.sign(&mut other).await
    }

    async fn disband_anglers(&self) {
        let form = at(&self.voters.group_of(ANGLERS[0]), "do/leave");
        for name in ANGLERS {
            let mut angler = self.site.signed_in(name).await;
            self.site.act(&mut angler, &form, "review", &[]).await;
        }
        self.site.wait(1).await;
    }

    async fn propose_jointly(&mut self, member: &mut Browser) -> Result<(), String> {
        let uplinks = self.query("uplinks").await;
        let Some(joint) = uplinks[0]["group"].as_str() else {
            return Ok(());
        };
        member.open(&at(joint, "propose/statement")).await;
        self.send(member, "review", &[]).await?;
        self.sign(member).await?;
        self.pass().await
    }

    /// Has the link's recipient and the proposer press the main button of a plan, for as long as it has one.
    async fn answer_link(
        &mut self,
        member: &mut Browser,
        recipient: &'static str,
    ) -> Result<(), String> {
        if !member.html.contains("shown only once") {
            return Err(unexpected(member));
        }
        let plan = Planned::shown_to(member);
        let mut other = self.site.signed_in(recipient).await;
        self.site.agree(&mut other, &plan.links[0]).await;
        self.pass().await?;
        // An admission may first need a longer voting period.
        for _ in 0..2 {
            for browser in [&mut *member, &mut other] {
                if browser.open(&plan.page).await.html.contains("form-agree") {
                    self.findings.inspect(browser);
                    self.site.agree(browser, &plan.page).await;
                    self.pass().await?;
                }
            }
        }
        Ok(())
    }

    /// Has the proposer stand in the newest election, and get every vote.
    async fn elect(&mut self, member: &mut Browser) -> Result<(), String> {
        let election = self.site.newest(&self.group).await;
        member.open(&election).await.send("stand", &[]).await;
        self.sign(member).await?;
        self.site.wait(DAY).await;
        for name in self.voters.of(&self.group) {
            let mut voter = self.site.signed_in(name).await;
            voter.open(&election).await;
            self.findings.inspect(&voter);
            voter.send("ballot", &[("candidate-1", "1")]).await;
            self.sign(&mut voter).await?;
        }
        let view = self.site.view(&self.group).await;
        let id = folkmoot_rules::ProposalId(view.proposals);
        let deadline = self
            .site
            .club
            .world
            .proposal(&self.group, id)
            .await
            .deadline;
        let now = self.site.club.world.now().await;
        self.site.wait(deadline.saturating_sub(now)).await;
        Ok(())
    }
}
