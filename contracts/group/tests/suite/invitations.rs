//! Invitations: a batch is approved once, and each invitation then admits one person.

use cosmwasm_std::HexBinary;
use folkmoot_group::action::Action;
use folkmoot_group::charter::Role;
use folkmoot_group::invitation::{
    Batch, BatchSpec, Invitation, InvitationClaim, MEMBERSHIP_ROLE, Tree, claim_text,
};
use folkmoot_group::msg::{ExecuteMsg, QueryMsg, Standing};
use folkmoot_rules::{SeatId, Seconds};
use p256::ecdsa::signature::Signer;
use p256::ecdsa::{Signature, SigningKey};
use sha2::{Digest, Sha256};

use crate::world::roles::{appoint, release, role, rotating};
use crate::world::{Attempt, Group, Person, World, charter, spec};

const FORTNIGHT: Seconds = Seconds::days(14);
const NOT_ISSUED: &str = "replaced, revoked or never issued";

/// Sue has seat 1, and is the inviter of every batch.
pub struct Coop {
    pub world: World,
    pub group: Group,
    pub sue: Person,
}

/// The invitations of one root, with their keys.
pub struct Links {
    batch: u32,
    invitations: Vec<Invitation>,
    keys: Vec<SigningKey>,
}

pub fn places(count: u32) -> BatchSpec {
    BatchSpec {
        count,
        inviter: SeatId(1),
        voting: true,
        list: HexBinary::from([7; 32]),
    }
}

impl Coop {
    fn unfounded(officer: Role) -> (Self, cosmwasm_std::Addr) {
        let world = World::new();
        let sue = world.cosmos("Sue");
        let rules = charter().role(officer);
        let founding = world.group("Co-op").people([&sue]).charter(&rules);
        let founder = founding.founder();
        let group = founding.unfinished().found();
        (Self { world, group, sue }, founder)
    }

    /// Founds the group with invitations for `count` founding members, or with none.
    fn found(count: u32) -> Self {
        let (coop, founder) = Self::unfounded(role(MEMBERSHIP_ROLE));
        let send = |msg| coop.world.attempt(&founder, &coop.group.address, &msg);
        if count > 0 {
            send(coop.invite_founders(count, FORTNIGHT)).ok();
        }
        send(ExecuteMsg::Found {}).ok();
        coop
    }

    pub fn invite_founders(&self, count: u32, wait: Seconds) -> ExecuteMsg {
        ExecuteMsg::InviteFounders {
            invitations: places(count),
            wait_until: wait.after(self.world.now()),
        }
    }

    fn batch(&self, number: u32) -> Batch {
        let (start_after, limit) = (number.checked_sub(1), Some(1));
        let mut page: Vec<Batch> = self
            .group
            .ask(&QueryMsg::Invitations { start_after, limit });
        page.remove(0)
    }

    /// Issues new keys for these places.
    pub fn issues(&self, batch: u32, indexes: impl IntoIterator<Item = u32>) -> Links {
        let revision = self.batch(batch).revision;
        let (invitations, keys): (Vec<_>, Vec<_>) = (indexes.into_iter())
            .map(|index| {
                let secret = Sha256::digest(format!("{batch} {revision} {index}"));
                let key = SigningKey::from_bytes(&secret).unwrap();
                let invitation = Invitation {
                    index,
                    expires: FORTNIGHT.after(self.world.now()),
                    standing: Standing::Core,
                    key: key.verifying_key().to_encoded_point(true).as_bytes().into(),
                    name: format!("Invitee {index}"),
                };
                (invitation, key)
            })
            .unzip();
        let root = Tree::new(&invitations).root();
        let issue = ExecuteMsg::IssueInvitations {
            batch,
            revision,
            root,
        };
        self.sue.sends(&self.group, &issue).ok();
        Links {
            batch,
            invitations,
            keys,
        }
    }

    fn claim(&self, links: &Links, position: usize, name: &str) -> InvitationClaim {
        let (invitation, wallet) = (
            &links.invitations[position],
            self.world.cosmos(name).wallet(),
        );
        let chain = self.world.app(|app| app.block_info().chain_id);
        let group = self.group.address.as_str();
        let text = claim_text(&chain, group, links.batch, invitation.index, wallet.key());
        let signature: Signature = links.keys[position].sign(text.as_bytes());
        InvitationClaim {
            batch: links.batch,
            invitation: invitation.clone(),
            proof: Tree::new(&links.invitations).proof(position),
            wallet,
            signature: signature.to_vec().into(),
        }
    }

    fn submits(&self, claim: InvitationClaim) -> Attempt {
        let msg = ExecuteMsg::ClaimInvitation(Box::new(claim));
        self.world.cosmos("A relayer").sends(&self.group, &msg)
    }

    pub fn joins(&self, links: &Links, position: usize, name: &str) -> Attempt {
        self.submits(self.claim(links, position, name))
    }

    pub fn proposes(&self) -> Attempt {
        self.sue.tries_to_propose(&self.group, spec("Open", vec![]))
    }
}

#[test]
fn a_new_group_decides_nothing_until_most_founding_members_have_joined() {
    let coop = Coop::found(5);
    let links = coop.issues(1, 0..5);
    coop.joins(&links, 3, "Ann").ok();
    coop.joins(&links, 0, "Ben").ok();
    coop.proposes()
        .refused("2 of 5 founding members have joined");
    coop.joins(&links, 1, "Cleo").ok();
    coop.proposes().ok();
    assert_eq!(coop.group.view().electorate.seats, 4);
    assert_eq!(coop.group.seat(2).name, "Invitee 3");
}

#[test]
fn a_new_group_stops_waiting_on_the_announced_date() {
    let coop = Coop::found(4);
    coop.world.advance(FORTNIGHT);
    coop.proposes().ok();
}

#[test]
fn founding_members_are_invited_once_and_not_waited_for_forever() {
    let (coop, founder) = Coop::unfounded(role(MEMBERSHIP_ROLE));
    let send = |msg| coop.world.attempt(&founder, &coop.group.address, &msg);
    send(coop.invite_founders(3, Seconds::days(91))).refused("waits for them until");
    send(coop.invite_founders(0, FORTNIGHT)).refused("1 to 10000 invitations, not 0");
    send(coop.invite_founders(3, FORTNIGHT)).ok();
    send(coop.invite_founders(3, FORTNIGHT)).refused("founding members once");
    let founded = Coop::found(0);
    let late = founded.invite_founders(3, FORTNIGHT);
    let attempt = founded
        .world
        .attempt(&founder, &founded.group.address, &late);
    attempt.refused("founded");
}

#[test]
fn an_invitation_works_once_and_only_for_the_wallet_that_its_key_named() {
    let coop = Coop::found(2);
    let links = coop.issues(1, 0..3);
    let claim = coop.claim(&links, 0, "Ann");
    let mut stolen = claim.clone();
    stolen.wallet = coop.world.cosmos("A relayer").wallet();
    coop.submits(stolen).refused("did not sign");
    let mut renamed = claim.clone();
    renamed.invitation.name = "The treasurer".into();
    coop.submits(renamed).refused(NOT_ISSUED);
    coop.submits(claim).ok();
    coop.joins(&links, 0, "Ben").refused("used by seat 2");
    coop.joins(&coop.issues(1, 0..3), 0, "Ben")
        .refused("used by seat 2");
    // The inviter can't give out more places than were approved.
    coop.joins(&coop.issues(1, 0..3), 2, "Ben")
        .refused(NOT_ISSUED);
    coop.joins(&coop.issues(1, 0..3), 1, "Ann")
        .refused("seat 2");
    assert_eq!(coop.batch(1).claimed, 1);
}

#[test]
fn an_invitation_ends_when_it_is_resent_revoked_or_too_old() {
    let coop = Coop::found(3);
    let (first, second) = (coop.issues(1, 0..3), coop.issues(1, 0..2));
    coop.joins(&first, 0, "Ann").refused(NOT_ISSUED);
    coop.joins(&first, 2, "Cleo").refused(NOT_ISSUED);
    coop.joins(&second, 0, "Ann").ok();
    let delayed = ExecuteMsg::IssueInvitations {
        batch: 1,
        revision: 0,
        root: Tree::new(&first.invitations).root(),
    };
    coop.sue.sends(&coop.group, &delayed).refused("revision");
    let ann = coop.world.cosmos("Ann");
    ann.sends(&coop.group, &delayed).refused("only seat 1");
    coop.world.advance(FORTNIGHT);
    coop.joins(&second, 1, "Ben").refused("expired");
    let third = coop.issues(1, [1]);
    coop.sue.leaves(&coop.group).ok();
    coop.joins(&third, 0, "Ben").refused("seat 1");
}

#[test]
fn a_later_batch_takes_one_decision_or_an_officer_and_a_decision_can_end_it() {
    let coop = Coop::found(0);
    let (group, sue) = (&coop.group, &coop.sue);
    let invitations = places(5_000);
    let as_officer = ExecuteMsg::Invite(invitations);
    sue.sends(group, &as_officer).refused(MEMBERSHIP_ROLE);
    let actions = vec![Action::Invite(places(2)), appoint(1, MEMBERSHIP_ROLE)];
    group.decides(&[sue], "Invite", actions);
    sue.sends(group, &as_officer).ok();
    let (small, large) = (coop.issues(1, 0..2), coop.issues(2, 4_990..5_000));
    assert_eq!(group.view().electorate.seats, 1);
    group.decides(&[sue], "Stop", vec![Action::CancelInvitations { batch: 1 }]);
    coop.joins(&small, 0, "Ann").refused("expired");
    coop.joins(&large, 9, "Ann").ok();
    let unknown = spec("Stop", vec![Action::CancelInvitations { batch: 3 }]);
    sue.tries_to_propose(group, unknown).refused("no batch");
}

#[test]
fn an_officers_invitations_end_with_the_role() {
    let coop = Coop::found(0);
    let (group, sue, invitations) = (&coop.group, &coop.sue, places(9));
    group.decides(&[sue], "Appoint", vec![appoint(1, MEMBERSHIP_ROLE)]);
    sue.sends(group, &ExecuteMsg::Invite(invitations)).ok();
    group.decides(&[sue], "Release", vec![release(1, MEMBERSHIP_ROLE)]);
    coop.joins(&coop.issues(1, 0..9), 0, "Ann")
        .refused(MEMBERSHIP_ROLE);
}

#[test]
fn taking_a_turn_as_officer_admits_nobody() {
    let (coop, founder) = Coop::unfounded(rotating(MEMBERSHIP_ROLE, FORTNIGHT));
    let (group, invitations) = (&coop.group, places(9));
    coop.world
        .attempt(&founder, &group.address, &ExecuteMsg::Found {})
        .ok();
    group.rotates(MEMBERSHIP_ROLE).ok();
    coop.sue
        .sends(group, &ExecuteMsg::Invite(invitations))
        .refused("filled by decision");
}

#[test]
fn a_batch_without_votes_admits_no_core_member() {
    let coop = Coop::found(0);
    let observers = BatchSpec {
        voting: false,
        ..places(2)
    };
    coop.group
        .decides(&[&coop.sue], "Invite", vec![Action::Invite(observers)]);
    coop.joins(&coop.issues(1, 0..2), 0, "Ann")
        .refused(NOT_ISSUED);
}

#[test]
fn invitations_issued_with_a_stolen_key_stop_when_the_seat_is_recovered() {
    let coop = Coop::found(3);
    let (group, links) = (&coop.group, coop.issues(1, 0..3));
    let [ann, ben, new] = ["Ann", "Ben", "Sue's new phone"].map(|name| coop.world.cosmos(name));
    coop.joins(&links, 0, "Ann").ok();
    coop.joins(&links, 1, "Ben").ok();
    let (seat, wallet) = (SeatId(1), new.wallet());
    group.decides(
        &[&ann, &ben],
        "Recover",
        vec![Action::RecoverSeat { seat, wallet }],
    );
    coop.joins(&links, 2, "The thief").refused("frozen");
    coop.world.advance(Seconds::days(8));
    new.sends(group, &ExecuteMsg::CompleteRecovery { seat })
        .ok();
    coop.joins(&links, 2, "The thief").refused(NOT_ISSUED);
}

#[test]
fn the_founder_does_not_decide_alone_in_the_block_that_ends_the_wait() {
    let coop = Coop::found(3);
    let links = coop.issues(1, 0..3);
    coop.world.in_one_block(|| {
        coop.joins(&links, 0, "Ann").ok();
        coop.joins(&links, 1, "Ben").ok();
        coop.proposes().refused("founding members have joined");
    });
    coop.proposes().ok();
    assert_eq!(coop.group.newest().view().electorate.seats, 3);
}

#[test]
fn links_end_with_the_wallet_that_issued_them_and_with_no_other() {
    let coop = Coop::found(3);
    let [laptop, tablet] = ["laptop", "tablet"].map(|name| coop.world.cosmos(name));
    coop.sue.adds(&coop.group, &laptop);
    coop.sue.adds(&coop.group, &tablet);
    let links = coop.issues(1, 0..3);
    let removal = |wallet: &Person| ExecuteMsg::DropWallet {
        wallet: wallet.wallet(),
    };
    tablet.sends(&coop.group, &removal(&tablet)).ok();
    coop.joins(&links, 0, "Ann").ok();
    laptop.sends(&coop.group, &removal(&coop.sue)).ok();
    coop.joins(&links, 1, "The thief").refused(NOT_ISSUED);
    coop.world.advance(Seconds::days(8));
    coop.joins(&links, 1, "The thief").refused(NOT_ISSUED);
}

/// Olga, in seat 2, approves a batch as membership officer, and Sue issues its links.
fn approved_by_olga() -> (Coop, Person, Links) {
    let coop = Coop::found(0);
    let olga = coop.world.cosmos("Olga");
    let admit = Action::AdmitSeat { seat: olga.seat() };
    coop.group.decides(
        &[&coop.sue],
        "Olga",
        vec![admit, appoint(2, MEMBERSHIP_ROLE)],
    );
    olga.sends(&coop.group, &ExecuteMsg::Invite(places(3))).ok();
    let links = coop.issues(1, 0..3);
    (coop, olga, links)
}

#[test]
fn a_batch_that_a_stolen_wallet_approved_ends_with_the_recovery() {
    let (coop, olga, links) = approved_by_olga();
    let new = coop.world.cosmos("Olga's new phone");
    let seat = SeatId(2);
    let recover = Action::RecoverSeat {
        seat,
        wallet: new.wallet(),
    };
    coop.group
        .decides(&[&coop.sue, &olga], "Recover", vec![recover]);
    coop.joins(&links, 0, "The thief").refused("frozen");
    coop.world.advance(Seconds::days(7));
    new.sends(&coop.group, &ExecuteMsg::CompleteRecovery { seat })
        .ok();
    coop.joins(&links, 0, "The thief").refused("expired");
    assert!(coop.batch(1).until < coop.world.now());
}

#[test]
fn a_batch_that_a_stolen_wallet_approved_ends_when_its_removal_is_announced() {
    let (coop, stolen, links) = approved_by_olga();
    let laptop = coop.world.cosmos("Olga's laptop");
    stolen.adds(&coop.group, &laptop);
    laptop
        .sends(
            &coop.group,
            &ExecuteMsg::DropWallet {
                wallet: stolen.wallet(),
            },
        )
        .ok();
    coop.joins(&links, 0, "The thief").refused("expired");
    stolen
        .sends(&coop.group, &ExecuteMsg::Invite(places(3)))
        .refused("is being removed");
}
