//! People, who have either an account on the chain or an Ethereum key that signs ballots.

use cosmwasm_std::{Addr, Checksum, HexBinary, from_json};
use folkmoot_group::action::Action;
use folkmoot_group::msg::{
    BallotResult, ExecuteMsg, ProposalSpec, Resolution, SeatId, SeatSpec, SignedBallot, Standing,
    WalletSignature,
};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{BallotFields, Choice, Phase, ProposalId, ethereum_address, next_revision};
use k256::ecdsa::SigningKey;

use super::{Attempt, CHAIN, Group, Proposal, World};

/// Derives a 20-byte account address from a name.
pub fn account_address(name: &str) -> Addr {
    let digest = Checksum::generate(name.as_bytes());
    let prefix = bech32::Hrp::parse("wasm").unwrap();
    let text = bech32::encode::<bech32::Bech32>(prefix, digest.as_slice().split_at(20).0).unwrap();
    Addr::unchecked(text)
}

/// Somebody with a wallet.
#[derive(Clone)]
pub struct Person {
    world: World,
    pub name: String,
    /// The account from which messages are sent.
    pub address: Addr,
    /// The Ethereum key, for people who vote by signed ballots.
    key: Option<SigningKey>,
}

impl World {
    /// Creates a person who sends transactions.
    pub fn cosmos(&self, name: &str) -> Person {
        Person {
            world: self.clone(),
            name: name.into(),
            address: account_address(name),
            key: None,
        }
    }

    /// Creates a person with an Ethereum wallet, who signs ballots for others to submit.
    pub fn ethereum(&self, name: &str) -> Person {
        let seed = Checksum::generate(format!("key of {name}").as_bytes());
        let key = SigningKey::from_slice(seed.as_slice()).unwrap();
        Person {
            key: Some(key),
            ..self.cosmos(name)
        }
    }

    /// Creates many people who send transactions.
    pub fn crowd(&self, name: &str, count: usize) -> Vec<Person> {
        (1..=count)
            .map(|number| self.cosmos(&format!("{name} {number}")))
            .collect()
    }

    /// Submits ballots in one message, and returns the result of each.
    #[track_caller]
    pub fn carries(&self, proposal: &Proposal, ballots: Vec<SignedBallot>) -> Vec<BallotResult> {
        let response = self.try_carry(proposal, ballots).ok();
        from_json(response.data.expect("a result for each ballot")).unwrap()
    }

    /// Tries to submit ballots in one message.
    pub fn try_carry(&self, proposal: &Proposal, ballots: Vec<SignedBallot>) -> Attempt {
        let msg = ExecuteMsg::CastBallots {
            proposal: proposal.id,
            ballots,
        };
        self.attempt(&self.account("a carrier"), &proposal.group.address, &msg)
    }
}

impl Person {
    pub fn wallet(&self) -> Wallet {
        match &self.key {
            None => Wallet::Cosmos(self.address.to_string()),
            Some(key) => {
                let point = key.verifying_key().to_encoded_point(false);
                let address = ethereum_address(point.as_bytes()).unwrap();
                Wallet::Ethereum(format!("0x{}", hex::encode(address)))
            }
        }
    }

    /// Builds a core seat for the person.
    pub fn seat(&self) -> SeatSpec {
        self.seat_as(Standing::Core)
    }

    /// Builds a core seat with the person's wallet and these others, any one of which can sign.
    pub fn seat_with(&self, others: &[&Self]) -> SeatSpec {
        let wallets = others.iter().map(|other| other.wallet());
        let wallets = std::iter::once(self.wallet()).chain(wallets);
        SeatSpec {
            holder: Holder::person(wallets.collect()),
            ..self.seat()
        }
    }

    /// Builds a seat with this standing.
    pub fn seat_as(&self, standing: Standing) -> SeatSpec {
        SeatSpec {
            name: self.name.clone(),
            holder: Holder::person(vec![self.wallet()]),
            standing,
            weight: None,
        }
    }

    /// Builds a core seat with this weight.
    pub fn seat_weighing(&self, weight: u64) -> SeatSpec {
        SeatSpec {
            weight: Some(weight),
            ..self.seat()
        }
    }

    /// Returns the person's seat in a group.
    #[track_caller]
    pub fn seat_in(&self, group: &Group) -> SeatId {
        group
            .seat_of(self.wallet().key())
            .expect("a seat in the group")
            .seat
    }

    /// Sends a message to a group.
    pub fn sends(&self, group: &Group, msg: &impl serde::Serialize) -> Attempt {
        self.world.attempt(&self.address, &group.address, msg)
    }

    /// Offers another wallet a place in the person's seat, and has it confirm.
    #[track_caller]
    pub fn adds(&self, group: &Group, other: &Self) {
        let wallet = other.wallet();
        self.sends(group, &ExecuteMsg::AddWallet { wallet }).ok();
        other.confirms(group, self.seat_in(group)).ok();
    }

    /// Accepts the place that a seat offers.
    pub fn confirms(&self, group: &Group, seat: impl Into<SeatId>) -> Attempt {
        let seat = seat.into();
        self.sends(group, &ExecuteMsg::ConfirmWallet { seat })
    }

    /// Tries to open a proposal.
    pub fn tries_to_propose(&self, group: &Group, proposal: ProposalSpec) -> Attempt {
        self.sends(group, &ExecuteMsg::Propose { proposal })
    }

    /// Opens a proposal.
    #[track_caller]
    pub fn proposes(&self, group: &Group, title: &str, actions: Vec<Action>) -> Proposal {
        self.proposes_spec(group, super::spec(title, actions))
    }

    /// Opens a proposal.
    #[track_caller]
    pub fn proposes_spec(&self, group: &Group, proposal: ProposalSpec) -> Proposal {
        self.tries_to_propose(group, proposal).ok();
        group.newest()
    }

    /// As a representative, opens a proposal in a parent group.
    #[track_caller]
    pub fn proposes_upstream(
        &self,
        through: &Group,
        above: &Group,
        title: &str,
        actions: Vec<Action>,
    ) -> Proposal {
        self.tries_to_propose_upstream(through, above, super::spec(title, actions))
            .ok();
        above.newest()
    }

    /// As a representative, tries to open a proposal in a parent group.
    pub fn tries_to_propose_upstream(
        &self,
        through: &Group,
        above: &Group,
        proposal: ProposalSpec,
    ) -> Attempt {
        self.sends(
            through,
            &ExecuteMsg::ProposeUpstream {
                group: above.address.to_string(),
                proposal,
            },
        )
    }

    /// Casts a ballot with the person's own kind of wallet.
    #[track_caller]
    pub fn votes(&self, proposal: &Proposal, choice: Choice) {
        if self.key.is_none() {
            self.tries_to_vote(proposal, choice).ok();
        } else {
            let results = self
                .world
                .carries(proposal, vec![self.signs(proposal, choice)]);
            assert!(
                matches!(results.as_slice(), [BallotResult::Cast { .. }]),
                "{results:?}"
            );
        }
    }

    /// Blocks a proposal with a reason.
    #[track_caller]
    pub fn blocks(&self, proposal: &Proposal, reason: &str) {
        self.tries_to_vote_because(proposal, Choice::Block, reason)
            .ok();
    }

    /// Tries to cast a ballot with a reason by transaction.
    pub fn tries_to_vote_because(
        &self,
        proposal: &Proposal,
        choice: Choice,
        reason: &str,
    ) -> Attempt {
        self.sends(
            &proposal.group,
            &ExecuteMsg::Vote {
                proposal: proposal.id,
                choice,
                reason: Some(reason.into()),
            },
        )
    }

    /// Resolves the objection of the person's seat.
    pub fn resolves(&self, proposal: &Proposal, resolution: Resolution) -> Attempt {
        self.sends(
            &proposal.group,
            &ExecuteMsg::ResolveObjection {
                proposal: proposal.id,
                resolution,
            },
        )
    }

    /// Tries to replace a proposal with a new version.
    pub fn amends(&self, proposal: &Proposal, spec: ProposalSpec) -> Attempt {
        self.sends(
            &proposal.group,
            &ExecuteMsg::Amend {
                proposal: proposal.id,
                spec,
            },
        )
    }

    /// As a representative, tries to amend the group's proposal in a parent group.
    pub fn amends_upstream(
        &self,
        through: &Group,
        proposal: &Proposal,
        spec: ProposalSpec,
    ) -> Attempt {
        self.sends(
            through,
            &ExecuteMsg::AmendUpstream {
                group: proposal.group.address.to_string(),
                proposal: proposal.id,
                spec,
            },
        )
    }

    /// Tries to cast a ballot by transaction.
    pub fn tries_to_vote(&self, proposal: &Proposal, choice: Choice) -> Attempt {
        self.sends(
            &proposal.group,
            &ExecuteMsg::Vote {
                proposal: proposal.id,
                choice,
                reason: None,
            },
        )
    }

    /// Signs a ballot for others to submit.
    #[track_caller]
    pub fn signs(&self, proposal: &Proposal, choice: Choice) -> SignedBallot {
        self.draft(proposal, choice).signed_by(&[self])
    }

    /// Drafts an unsigned ballot.
    #[track_caller]
    pub fn draft(&self, proposal: &Proposal, choice: Choice) -> Draft {
        let group = &proposal.group;
        let before = group
            .seat_of(self.wallet().key())
            .and_then(|seat| proposal.ballot_of(seat.seat));
        let view = proposal.view();
        let in_fallback = view
            .consent
            .is_some_and(|course| course.phase == Phase::Fallback);
        let enters = in_fallback && before.as_ref().is_none_or(|ballot| ballot.lapsed);
        let last = before.map_or(0, |ballot| ballot.revision);
        Draft {
            chain: CHAIN.into(),
            group: group.address.to_string(),
            proposal: proposal.id.0,
            title: view.title,
            content_hash: view.content_hash.as_slice().try_into().unwrap(),
            choice,
            reason: String::new(),
            revision: next_revision(last, enters),
            expires: self.world.now() + 86_400,
        }
    }

    fn sign(&self, digest: &[u8; 32]) -> HexBinary {
        let key = self.key.as_ref().expect("an ethereum key");
        let (signature, recovery) = key.sign_prehash_recoverable(digest).unwrap();
        let mut bytes = signature.to_bytes().to_vec();
        bytes.push(27 + recovery.to_byte());
        bytes.into()
    }

    /// Mints coins and gives them to a group's common fund.
    #[track_caller]
    pub fn gives(&self, group: &Group, amount: u128) {
        self.world.mint(&self.address, amount);
        let coins = super::money(amount);
        self.world
            .attempt_raw(
                &self.address,
                &group.address,
                &ExecuteMsg::Contribute {},
                &coins,
            )
            .ok();
    }

    pub fn balance(&self) -> u128 {
        self.world.balance(&self.address)
    }
}

/// An unsigned ballot. A test can alter any part of it.
#[derive(Clone, Debug)]
pub struct Draft {
    pub chain: String,
    /// The group's address.
    pub group: String,
    pub proposal: u64,
    /// The proposal's title.
    pub title: String,
    pub content_hash: [u8; 32],
    pub choice: Choice,
    pub reason: String,
    /// The sequence number of the seat's ballot on this proposal.
    pub revision: u32,
    /// The deadline for submitting the ballot.
    pub expires: u64,
}

impl Draft {
    /// Sets the reason.
    pub fn because(mut self, reason: &str) -> Self {
        self.reason = reason.into();
        self
    }

    /// Returns the EIP-712 digest that wallets sign.
    pub fn digest(&self) -> [u8; 32] {
        self.fields().eip712_digest()
    }

    /// Returns the text that wallets sign.
    pub fn text(&self, group_name: &str) -> String {
        self.fields().text(group_name)
    }

    fn fields(&self) -> BallotFields<'_> {
        BallotFields {
            chain: &self.chain,
            group: &self.group,
            proposal: ProposalId(self.proposal),
            title: &self.title,
            content_hash: self.content_hash,
            choice: self.choice.as_str(),
            reason: &self.reason,
            revision: self.revision,
            expires: self.expires,
        }
    }

    /// Signs the ballot with these people's Ethereum wallets.
    pub fn signed_by(&self, people: &[&Person]) -> SignedBallot {
        let digest = self.digest();
        let sign = |person: &&Person| WalletSignature {
            wallet: person.wallet(),
            signature: person.sign(&digest).into(),
        };
        SignedBallot {
            choice: self.choice,
            reason: self.reason.clone(),
            revision: self.revision,
            expires: self.expires,
            signatures: people.iter().map(sign).collect(),
        }
    }
}
