//! Validates ballots against a proposal's state on chain and the contract's rules.

use std::future::Future;
use std::ops::RangeInclusive;
use std::sync::Arc;

use folkmoot_api::bylaws::Formalities;
use folkmoot_api::limits::MAX_PAGE;
use folkmoot_api::limits::MAX_REASON;
use folkmoot_api::msg::{
    Cast, ProposalView, SeatView, SeatVoteView, SignedBallot, WalletSignature,
};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::ChainError;
use folkmoot_detail::{Detail, detail};
use folkmoot_plan::accepts_ballots;
use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_rules::{BallotFields, ProofError, ProposalId, SeatId, Status, check_lines};
use folkmoot_store::ReceiptId;
use folkmoot_wallets::{SignatureError, check_and_mark_signature};

use super::read_ahead::{Round, page_around};
use super::voter::Voter;
use crate::contract::{Contract, Roster};
use crate::intake::formalities::{check_open_ballot, check_wording_is_final};
use crate::intake::{Intake, admission, lookup, problems};
use crate::next_ballot;
use crate::status::ChainPosition;

/// Validates the ballots on one proposal.
pub(super) struct BallotValidator<'a> {
    intake: &'a Intake,
    contract: Contract<'a>,
    chain: &'a str,
    group: &'a str,
    roster: Arc<Roster>,
    pub proposal: ProposalView,
    formalities: Option<Formalities>,
    now: ChainPosition,
}

impl<'a> BallotValidator<'a> {
    /// Loads a proposal of a followed group.
    pub(super) async fn open(
        intake: &'a Intake,
        group: &'a str,
        proposal: ProposalId,
    ) -> Result<Self, Problem> {
        let roster = lookup::followed(intake, group).await?;
        intake.check_not_suspended(group)?;
        let now = intake.context.pulse.moment();
        let view = lookup::proposal(intake, &roster, group, proposal).await?;
        let formalities = lookup::formalities(intake, group, proposal).await?;
        if let Some(found) = &formalities {
            check_wording_is_final(intake, &roster, group, &view, found).await?;
        }
        Ok(Self {
            intake,
            roster,
            contract: intake.context.contract(group),
            chain: intake.context.client.chain_id(),
            group,
            proposal: view,
            formalities,
            now,
        })
    }

    pub(super) fn group_name(&self) -> &str {
        &self.roster.name
    }

    /// Returns the text that a wallet signs if it doesn't sign typed data.
    pub(super) fn text(&self, ballot: &SignedBallot) -> Result<String, Problem> {
        Ok(self.fields(ballot)?.text(&self.roster.name))
    }

    /// Returns the fields that a ballot's signature covers.
    pub(super) fn fields<'b>(
        &'b self,
        ballot: &'b SignedBallot,
    ) -> Result<BallotFields<'b>, Problem> {
        let content_hash = self.proposal.content_hash.as_slice().try_into();
        Ok(BallotFields {
            chain: self.chain,
            group: self.group,
            proposal: self.proposal.proposal,
            title: &self.proposal.title,
            content_hash: content_hash.map_err(|_| Problem::new(Code::AnswerUnreadable, ""))?,
            choice: ballot.choice.as_str(),
            reason: &ballot.reason,
            revision: ballot.revision,
            expires: ballot.expires,
        })
    }

    /// Checks the reason and the signatures, without querying the chain. Returns the ballot's receipt ID.
    pub(super) async fn check_signatures(
        &self,
        ballot: &mut SignedBallot,
    ) -> Result<ReceiptId, Problem> {
        let bytes = ballot.reason.len();
        if bytes > MAX_REASON {
            let detail = detail!("reason-too-long", bytes, limit = MAX_REASON);
            return Err(Problem::new(Code::ReasonTooLong, detail)
                .with("limit", MAX_REASON)
                .with("found", bytes));
        }
        check_lines("reason", &ballot.reason)
            .map_err(|error| Problem::new(Code::ReasonUnseen, Detail::of_contract(&error)))?;
        let digest = self.fields(ballot)?.eip712_digest();
        let text = self.text(ballot)?;
        let mut seen: Vec<String> = Vec::new();
        for signature in &ballot.signatures {
            let wallet = signature.wallet.key().to_ascii_lowercase();
            if seen.contains(&wallet) {
                let detail = detail!("ballot-signed-twice", wallet);
                return Err(Problem::new(Code::SignedTwice, detail));
            }
            seen.push(wallet);
        }
        ballot.signatures = check_all(self.intake, &ballot.signatures, digest, text).await?;
        Ok(ReceiptId::of(&digest, &seen.join(",")))
    }

    /// Checks that voting is open, and that this ballot can be submitted in time.
    pub(super) fn check_time(&self, ballot: &SignedBallot) -> Result<(), Problem> {
        self.check_open()?;
        if ballot.expires <= self.now.time {
            let (expires, now) = (ballot.expires, self.now.time);
            let detail = detail!("ballot-expired", expires_at = expires, now_at = now);
            return Err(Problem::new(Code::BallotExpired, detail)
                .with("expires", expires)
                .with("now", now));
        }
        admission::check_margin(self.intake, ballot.expires.min(self.proposal.deadline))
    }

    /// Checks that voting is open.
    pub(super) fn check_open(&self) -> Result<(), Problem> {
        let (status, deadline) = (self.proposal.status, self.proposal.deadline);
        let takes = accepts_ballots(status);
        // Clients rely on `proposal-not-open` never being the answer for a secret vote.
        let uses_box = self.formalities.as_ref().is_some_and(Formalities::uses_box);
        if uses_box || (takes && self.now.time < deadline) {
            let check = |found| check_open_ballot(&self.proposal, found, self.now.time);
            return self.formalities.as_ref().map_or(Ok(()), check);
        }
        let word = if takes {
            "past its deadline"
        } else {
            status.as_str()
        };
        let detail = detail!(
            "proposal-takes-no-ballots",
            proposal = self.proposal.proposal,
            status = word
        );
        Err(Problem::new(Code::ProposalNotOpen, detail)
            .with("proposal_status", word)
            .with("deadline", deadline))
    }

    /// Returns the seat that all these wallets belong to, and how many signatures it needs.
    pub(super) fn seat(&self, wallets: &[&str]) -> Result<(&SeatView, usize), Problem> {
        let mut found: Option<&SeatView> = None;
        for wallet in wallets {
            let seat = self.roster.seat_of(wallet);
            let same = |seat: &&SeatView| found.is_none_or(|known| known.seat == seat.seat);
            let Some(seat) = seat.filter(same) else {
                let detail = detail!("ballot-wallet-foreign", wallet);
                return Err(Problem::new(Code::NotAMember, detail).with("wallet", *wallet));
            };
            found = Some(seat);
        }
        let Some(seat) = found else {
            return Err(Problem::malformed(detail!("ballot-unsigned")));
        };
        // The officers who decide a motion may have joined after its notice.
        if seat.since > self.proposal.opened_at && !self.proposal.electorate_kind.is_office() {
            return Err(no_vote(seat.seat, self.proposal.proposal));
        }
        match &seat.holder {
            Holder::Keys { signatures, .. } => Ok((seat, usize::from(*signatures))),
            Holder::Group { .. } | Holder::Contract { .. } => {
                let detail = detail!("seat-not-a-person", seat = seat.seat);
                Err(Problem::new(Code::NotAMember, detail))
            }
        }
    }

    /// Returns the wallets' seat and its voting state, if it can vote. This queries the chain, so verify the signatures
    /// first.
    pub(super) async fn voter(&self, wallets: &[&str], revision: u32) -> Result<Voter, Problem> {
        let (seat, signatures) = self.seat(wallets)?;
        let seat = seat.clone();
        let SeatVoteView { weight, ballot } = self.seat_vote(seat.seat, revision).await?;
        if weight == 0 {
            return Err(no_vote(seat.seat, self.proposal.proposal));
        }
        let resolving = matches!(self.proposal.status, Status::Resolving { .. });
        Ok(Voter {
            seat,
            signatures,
            weight,
            next_revision: next_ballot(&self.proposal, ballot.as_ref()),
            // A delegate's vote doesn't count as the seat's own ballot.
            before: ballot
                .filter(|ballot| !ballot.lapsed && !matches!(ballot.cast, Cast::Carried { .. })),
            may_change: self.proposal.revoting || resolving,
        })
    }

    /// Returns the revision of a seat's next ballot. Anyone can ask about any member, so ballots are read a page at a time,
    /// once per block, and only if a seat can vote more than once.
    pub(super) async fn next_revision(&self, seat: SeatId) -> Result<u32, Problem> {
        let view = &self.proposal;
        if !view.revoting && view.consent.is_none() && view.version == 1 {
            return Ok(next_ballot(view, None));
        }
        let contract = self.contract;
        let first = *page_around(seat).start();
        let after = first.0.checked_sub(1).map(SeatId);
        let ballots = async {
            let page = contract.ballots_after(view.proposal, after, MAX_PAGE as usize);
            Ok(Arc::new(page.await?))
        };
        let cache_key =
            self.with_submission_count(format!("ballots {}/{}/{first}", self.group, view.proposal));
        let ballots = self.fetch(cache_key, ballots).await?;
        let before = ballots.iter().find(|ballot| ballot.seat == seat);
        Ok(next_ballot(view, before))
    }

    async fn fetch<T: Clone + Send + Sync + 'static>(
        &self,
        cache_key: String,
        answer: impl Future<Output = Result<T, ChainError>>,
    ) -> Result<T, Problem> {
        let queries = &self.intake.queries;
        let result = queries.fetch(self.now.next_height, cache_key, answer).await;
        result.map_err(problems::node_error)
    }

    async fn seat_vote(&self, seat: SeatId, revision: u32) -> Result<SeatVoteView, Problem> {
        if revision == next_ballot(&self.proposal, None)
            && let Some(weight) = self.unused_weight(seat).await?
        {
            let ballot = None;
            return Ok(SeatVoteView { weight, ballot });
        }
        let (contract, proposal) = (self.contract, self.proposal.proposal);
        let vote = async {
            let weight = contract.weight(proposal, seat).await?;
            let ballot = contract.ballot(proposal, seat).await?;
            Ok(SeatVoteView { weight, ballot })
        };
        let cache_key =
            self.with_submission_count(format!("vote {}/{proposal}/{seat}", self.group));
        self.fetch(cache_key, vote).await
    }

    async fn unused_weight(&self, seat: SeatId) -> Result<Option<u64>, Problem> {
        let view = &self.proposal;
        let phase = view.consent.map(|consent| consent.phase);
        let round = Round {
            name: format!(
                "{}/{}/{} {phase:?}",
                self.group, view.proposal, view.version
            ),
            time: self.now.time,
            turnout: view.tally.seats.answered(),
        };
        let query = async |page: RangeInclusive<SeatId>| {
            let seats = self.roster.seat_ids_from(*page.start());
            let seats: Vec<SeatId> = seats.take_while(|seat| page.contains(seat)).collect();
            let votes = self.contract.seat_votes(view.proposal, seats.clone());
            let votes = self.intake.queries.limited(votes).await?;
            Ok(seats.into_iter().zip(votes).collect())
        };
        let pages = &self.intake.read_ahead;
        let weight = pages.unused_weight(round, seat, query).await;
        weight.map_err(problems::node_error)
    }

    /// Extends a cache key so that it changes whenever ballots are submitted.
    fn with_submission_count(&self, cache_key: String) -> String {
        let carried = self.intake.context.metrics.ballots_carried.get();
        format!("{cache_key} after {carried}")
    }
}

fn no_vote(seat: SeatId, proposal: ProposalId) -> Problem {
    let detail = detail!("seat-has-no-vote", seat, proposal);
    Problem::new(Code::NotInElectorate, detail).with("seat", seat.0)
}

/// Checks signatures over the typed data of this digest, or this text. Returns them in the form that the contract takes.
async fn check_all(
    intake: &Intake,
    signatures: &[WalletSignature],
    digest: [u8; 32],
    text: String,
) -> Result<Vec<WalletSignature>, Problem> {
    let is_quick = matches!(signatures, [one] if !matches!(one.wallet, Wallet::Passkey(_)));
    let mut signatures = signatures.to_vec();
    let check = move || {
        for signature in &mut signatures {
            check_and_mark_signature(signature, &digest, &text).map_err(bad_signature)?;
        }
        Ok(signatures)
    };
    if is_quick {
        // One secp256k1 check takes about 0.1 ms, too little to be worth a thread. A batch must still let other tasks run.
        tokio::task::yield_now().await;
        return check();
    }
    intake.verify_blocking(check).await
}

fn bad_signature(error: SignatureError) -> Problem {
    let detail = error.detail();
    let why = match error {
        SignatureError::Wallet { .. } => return Problem::malformed(detail),
        SignatureError::Proof { why, .. } => why,
    };
    let code = match why {
        ProofError::Ethereum { .. } | ProofError::Cosmos { .. } => Code::SignatureLength,
        ProofError::Passkey { .. } => Code::SignatureForm,
        ProofError::HighS => Code::SignatureHighS,
        ProofError::DoesNotFit => Code::SignatureForeign,
        ProofError::NotVerified => Code::UserNotVerified,
        ProofError::ForeignFrame => Code::ForeignFrame,
    };
    Problem::new(code, detail)
}
