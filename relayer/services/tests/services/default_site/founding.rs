//! Creates members-only clubs, whose members join by invitation.

use cosmos_sdk_proto::Any;
use folkmoot_api::msg::{ExecuteMsg, InstantiateMsg, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_chain::execute;
use folkmoot_founding::FOUNDING_WAIT;
use folkmoot_presets::{Preset, Setting};
use folkmoot_services::founding::{NewGroup, Permission, Person};
use folkmoot_services::invitations::routes::{LinkAction, PersonalLink};
use folkmoot_services::invitations::{self, BatchView, Medium};
use folkmoot_services::register::{Privacy, Profile};
use folkmoot_services::subscriptions::mail::subscribe_invitee;
use folkmoot_services::ventures::Host;
use folkmoot_wallets::InvitationKey;
use harness::keys::Passkey;

use super::{DefaultSite, ORIGIN};

impl DefaultSite {
    /// Creates an association with empty books in dollars, and returns its address. The first person is its founder.
    /// The others join in order, and are subscribed to its mail.
    pub async fn add_club(&self, name: &str, people: &[&str]) -> String {
        self.add_club_of_size(name, people, people.len()).await
    }

    /// Like [`Self::add_club`], but only the first `size` people become members. The others ignore their invitations.
    pub async fn add_club_of_size(&self, name: &str, people: &[&str], size: usize) -> String {
        let (founder, invited) = people.split_first().unwrap();
        let visit = self.visit(founder).await;
        let cx = visit.context();
        let sponsor = self.sponsor().await.unwrap();
        let club = association(name, founder, invited);
        let sealed = club.seal(cx, sponsor, "the founder's seed").unwrap();
        sealed.store(cx, &Permission::Standing).await.unwrap();
        let address = sealed.planned.address().unwrap();
        let batch = sealed.invitations().unwrap();
        let founding = &sealed.planned.founding;
        let messages = founding.with_invitations(batch, FOUNDING_WAIT.after(cx.now()));
        self.create(&address, messages.unwrap()).await;

        let links = Box::pin(self.issue_links(founder, &address)).await;
        for name in &people[1..size] {
            let link = links.iter().find(|link| link.name == *name).unwrap();
            Box::pin(self.join(link)).await;
        }
        self.wait(1).await;
        address
    }

    /// Sends a new link to somebody whose founding invitation has expired, and has them join.
    pub async fn join_late(&self, founder: &str, address: &str, name: &str) {
        let links = Box::pin(self.issue_links(founder, address)).await;
        let link = links.iter().find(|link| link.name == name).unwrap();
        Box::pin(self.join(link)).await;
    }

    /// Sends the messages that create a group, and serves the group from then on.
    pub(super) async fn create(&self, address: &str, messages: Vec<Any>) {
        self.relayer.sponsor(address, messages).await;
        self.relayer.engine.host(address).await.unwrap();
        self.relayer.settle().await;
        self.site.follow(address).await;
    }

    async fn issue_links(&self, founder: &str, address: &str) -> Vec<PersonalLink> {
        let visit = self.visit(founder).await;
        let (cx, group) = visit.in_group(address);
        let batch = BatchView::load(cx, group, 1).await.unwrap();
        let people = invitations::choose(&batch, LinkAction::Mail, None).await;
        let draft = invitations::issue(&batch, people.unwrap(), Some(Medium::Mail));
        let draft = draft.await.unwrap();
        let links = draft.links(&batch, ORIGIN);
        self.sign(founder, address, draft.message).await;
        links
    }

    async fn join(&self, link: &PersonalLink) {
        let (page, key) = InvitationKey::from_link(&link.link).unwrap();
        let (_, token) = page.rsplit_once('/').unwrap();
        let wallet = Passkey::of(&link.name).wallet();
        let visit = self.visit(&link.name).await;
        let cx = visit.context();
        let opened = invitations::open(cx, token).await.unwrap();
        let chain_id = self.world.chain.chain_id();
        let signature = hex::encode(key.sign(&opened.text(chain_id, wallet.key())));
        let claim = opened.claim(chain_id, &wallet, &signature).unwrap();
        let message = ExecuteMsg::ClaimInvitation(claim.into());
        let group = opened.group.address();
        let call = execute(&self.world.address("carrier"), group, &message, Vec::new());
        self.relayer.sponsor(group, vec![call.unwrap()]).await;
        opened.finish().await.unwrap();
        subscribe_invitee(cx, &link.email, group).await.unwrap();
    }
}

fn association(name: &str, founder: &str, invited: &[&str]) -> NewGroup {
    let preset: Preset = "association".parse().unwrap();
    let founder = SeatSpec {
        name: founder.to_owned(),
        holder: Holder::person(vec![Passkey::of(founder).wallet()]),
        standing: Standing::Core,
        weight: None,
    };
    let invitees = invited.iter().map(|name| Person {
        name: (*name).to_owned(),
        email: format!("{}@example.org", name.to_lowercase()),
        standing: Standing::Core,
    });
    NewGroup {
        group: InstantiateMsg {
            name: name.to_owned(),
            charter: preset.charter(&Setting::default()),
            seats: vec![founder],
            founded: false,
        },
        invitees: invitees.collect(),
        bylaws: None,
        profile: Profile {
            privacy: Privacy::Members,
            currency: "USD".to_owned(),
            ..Profile::default()
        },
        founder_email: None,
    }
}
