//! Founds clubs with the wizard's defaults, by calling the services that the wizard calls.

use folkmoot_api::msg::{InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_presets::{Preset, Setting};
use folkmoot_services::founding::{
    self, FirstTerm, FounderChoices, Listed, NewGroup, Permission, Person, PersonDetails, Setup,
};
use folkmoot_services::invitations::routes::{LinkAction, PersonalLink};
use folkmoot_services::invitations::{self, BatchView, Medium};
use folkmoot_services::register::Profile;
use folkmoot_services::rules::{JointRule, Rulebook};
use folkmoot_services::subscriptions::mail::subscribe_invitee;
use folkmoot_wallets::InvitationKey;
use folkmoot_words::TimeZone;

use super::DefaultSite;
use crate::club::{NewClub, email_of};
use crate::keys::Passkey;

impl DefaultSite {
    /// Founds the [usual club](crate::club) with empty books, and returns its address. Its people join in order, are
    /// subscribed to its mail, and confirm its officers.
    pub async fn add_club(&self, name: &str, people: &[&str]) -> String {
        self.found(&NewClub::new(name, people), people.len()).await
    }

    /// Like [`Self::add_club`], but only the first `size` people become members. The others ignore their invitations.
    pub async fn found(&self, club: &NewClub, size: usize) -> String {
        let address = Box::pin(self.create_club(club)).await;
        let members = &club.people[..size];
        let links = Box::pin(self.issue_links(&members[0].name, &address)).await;
        for member in &members[1..] {
            let link = links.iter().find(|link| link.name == member.name).unwrap();
            Box::pin(self.join(link)).await;
        }
        self.wait(1).await;
        for member in members {
            Box::pin(self.confirm_officers(&member.name, &address)).await;
        }
        address
    }

    async fn create_club(&self, club: &NewClub) -> String {
        let mut visit = self.visit(&club.people[0].name).await;
        visit.words.zone = TimeZone::get(club.zone).unwrap();
        let cx = visit.context();
        let sponsor = self.host().sponsor().await.unwrap();
        let rules = default_rules(club);
        let setup = Setup {
            people: officers(club),
            members_already: club.answer("list-kind") == "members",
            ..Setup::with_rules(&rules)
        };
        let sealed = new_group(club, rules).seal_with(cx, sponsor, "the founder's seed", setup);
        let created = visit
            .create_group(&sealed.unwrap(), &Permission::Standing)
            .await;
        self.relay.settle().await.unwrap();
        created.unwrap().address
    }

    /// Has a member confirm every officer whom they can confirm now.
    pub async fn confirm_officers(&self, name: &str, address: &str) {
        let visit = self.visit(name).await;
        let (cx, group) = visit.in_group(address);
        let mut waiting = founding::first_officers(cx, group).await.unwrap().waiting;
        waiting.retain(|officer| officer.may_confirm);
        let seats: Vec<_> = waiting
            .iter()
            .filter_map(|officer| officer.member)
            .collect();
        if !seats.is_empty() {
            let message = founding::confirm_officers(cx, group, &seats).unwrap();
            self.sign(name, address, message).await;
        }
    }

    /// Sends a new link to somebody in the latest batch, and has them join.
    pub async fn join_late(&self, founder: &str, address: &str, name: &str) {
        let links = Box::pin(self.issue_links(founder, address)).await;
        let link = links.iter().find(|link| link.name == name).unwrap();
        Box::pin(self.join(link)).await;
    }

    /// Returns new links for the people in the latest batch who need one.
    pub async fn issue_links(&self, founder: &str, address: &str) -> Vec<PersonalLink> {
        let visit = self.visit(founder).await;
        let (cx, group) = visit.in_group(address);
        let latest = group.batches().last().unwrap().batch;
        let batch = BatchView::load(cx, group, latest).await.unwrap();
        let people = invitations::choose(&batch, LinkAction::Mail, None).await;
        let draft = invitations::issue(&batch, people.unwrap(), Some(Medium::Mail));
        let draft = draft.await.unwrap();
        let links = draft.links(&batch, self.host().url());
        self.sign(founder, address, draft.message).await;
        links
    }

    pub async fn join(&self, link: &PersonalLink) {
        let (page, key) = InvitationKey::from_link(&link.link).unwrap();
        let (_, token) = page.rsplit_once('/').unwrap();
        let wallet = Passkey::of(&link.name).wallet();
        let visit = self.visit(&link.name).await;
        let cx = visit.context();
        let opened = invitations::open(cx, token).await.unwrap();
        let chain_id = self.world.chain.chain_id();
        let signature = hex::encode(key.sign(&opened.text(chain_id, wallet.key())));
        let claim = opened.claim(chain_id, &wallet, &signature).unwrap();
        let group = opened.group.address();
        let claiming = self.host().intake.claim_invitation(group, claim);
        Box::pin(claiming).await.unwrap();
        self.relay.settle().await.unwrap();
        opened.finish().await.unwrap();
        subscribe_invitee(cx, &link.email, group).await.unwrap();
    }
}

fn default_rules(club: &NewClub) -> Rulebook {
    let preset: Preset = club.answer("preset").parse().unwrap();
    let mut charter = preset.charter(&Setting::default());
    JointRule::default().apply(&mut charter);
    let choices = FounderChoices::default();
    choices.add_offices(&mut charter);
    choices.rules(&charter)
}

fn officers(club: &NewClub) -> Vec<PersonDetails> {
    let positions = std::iter::once(Listed::Seat(0)).chain((0..).map(Listed::Invitee));
    let whole_term = |role: &&str| FirstTerm {
        role: (*role).to_owned(),
        until: None,
    };
    positions
        .zip(&club.people)
        .map(|(person, member)| PersonDetails {
            person,
            offices: member.offices.iter().map(whole_term).collect(),
            joined_on: None,
            share: 0,
            owed: 0,
            dues: None,
            votes: None,
        })
        .collect()
}

fn new_group(club: &NewClub, rules: Rulebook) -> NewGroup {
    let (founder, invited) = club.people.split_first().unwrap();
    let founder = SeatSpec {
        name: founder.name.clone(),
        holder: Holder::person(vec![Passkey::of(&founder.name).wallet()]),
        standing: Standing::Core,
        weight: None,
    };
    let invitees = invited.iter().map(|person| Person {
        name: person.name.clone(),
        email: email_of(&person.name),
        standing: Standing::Core,
    });
    NewGroup {
        group: InstantiateMsg {
            name: club.answer("name").to_owned(),
            charter: rules.charter,
            seats: vec![founder],
            founded: false,
        },
        invitees: invitees.collect(),
        bylaws: rules.bylaws,
        profile: Profile {
            privacy: club.answer("privacy").to_owned().into(),
            currency: club.answer("currency").to_owned(),
            ..Profile::default()
        },
        founder_email: None,
    }
}
