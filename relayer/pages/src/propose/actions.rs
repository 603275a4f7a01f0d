//! A form for each kind of action that can be proposed. Each form must add all its fields before it returns early.

use cosmwasm_std::Binary;
use folkmoot_api::action::{Action, Ground};
use folkmoot_api::limits::{MAX_CONCERN, MAX_WEIGHT};
use folkmoot_api::msg::{Origin, SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::ProposalId;
use folkmoot_services::blocks;
use folkmoot_services::deciding::appeals;
use folkmoot_services::meetings::can_rescind;
use folkmoot_words::say;

use crate::books::fund::pool;
use crate::oversight;
use crate::oversight::house::{concern_key, notice_key};
use crate::recovery::settlement;
use crate::rules::{charter, document, keys};
use crate::ui::{Control, Form};

/// A form's name in the URL, and the function that builds and parses it.
type Kind = (&'static str, fn(&mut Form<'_>, &Group) -> Option<Action>);

const STANDINGS: [Standing; 3] = [Standing::Core, Standing::Contributor, Standing::Observer];

/// The forms, grouped by topic. A proposal for a joint group is written in that group's forms.
#[rustfmt::skip]
pub(super) const KINDS: &[Kind] = &[
    ("statement", |_, _| None),
    ("spend", spend),
    ("spend-several", |_, _| None),
    ("document", document::read),
    ("rescind", rescind),
    ("appeal", |form, group| Some(Action::Rescind { proposal: proposal(form, group, |decided| appeals::open_until(decided).is_some())? })),

    ("admit", admit),
    ("change", change),
    ("new-holder", new_holder),
    ("suspend", |_, _| None),
    ("restore-vote", |_, _| None),
    ("remove", |form, group| Some(Action::RemoveSeat { seat: form.seat(group, |_| true)? })),
    ("appoint", |form, group| appoint(form, group, false)),
    ("apprentice", |form, group| appoint(form, group, true)),
    ("representative", |form, group| form.serving_seat(group).map(Action::appoint)),
    ("release", release),
    ("cancel-invitations", cancel_invitations),
    ("settle-recovery", settlement::read),

    ("rule", |_, _| None),
    ("role", |_, _| None),
    ("meeting-rules", |_, _| None),
    ("charter", charter::replace_charter),
    (keys::KIND, keys::change),
    ("cycle", |form, group| form.denom(group).zip(form.date("until")).map(|(denom, ends_at)| Action::OpenCycle { denom, ends_at })),

    ("join", |form, own| form.other_group(own).zip(form.days("lead-time")).map(|(group, lead_time)| Action::Join { group, lead_time })),
    ("admit-group", admit_group),
    ("committee", |_, _| None),
    ("top-up", |_, _| None),
    ("end-committee", |_, _| None),
    ("subgroup", charter::found_subgroup),
    ("give", give),
    ("stake", |form, own| above_here(form, own).zip(form.coin(own)).map(|(group, coin)| Action::Stake { group, amount: vec![coin] })),
    ("pledge", |form, own| above_here(form, own).zip(form.coin(own)).map(|(group, amount)| Action::Pledge { group, amount })),
    ("take-stake", |form, own| above_here(form, own).zip(form.coin(own)).map(|(group, amount)| Action::TakeStake { group, amount })),
    ("withdraw-upstream", withdraw_upstream),
    (blocks::FORM, withdraw_objection),
    ("leave-group", |form, own| Some(Action::Leave { group: above(form, own)? })),

    ("veto", veto),
    ("answer", answer),
    ("appoint-house", |_, _| None),
    ("become-house", |form, own| {
        form.other_group(own).zip(form.days("response-time")).map(|(group, response_time)| Action::BecomeHouse { group, response_time })
    }),
    ("guard", oversight::forms::start_reviews),
    ("dismiss-house", |form, own| {
        Some(Action::DismissHouse { group: form.group_among(own.state.about.houses.iter().map(|link| &link.group))? })
    }),
    ("end-review", |form, own| {
        Some(Action::EndReview { group: form.group_among(own.state.about.reviewed.iter().map(|link| &link.group))? })
    }),

    ("upgrade", |form, _| Some(Action::Upgrade { code_id: form.number("code", 1..=u32::MAX.into())? })),
    ("call", call),
];

fn above(form: &mut Form<'_>, own: &Group) -> Option<String> {
    form.group_among(own.state.about.uplinks.iter().map(|link| &link.group))
}

/// Like [`above`], without joint groups on other sites, because coins never cross sites.
fn above_here(form: &mut Form<'_>, own: &Group) -> Option<String> {
    let joint_groups = own.state.about.uplinks.iter().map(|link| &link.group);
    form.group_among(joint_groups.filter(|address| own.proxy(address).is_none()))
}

/// A choice among the group's unfinished proposals that match `may_be`.
pub(super) fn proposal(
    form: &mut Form<'_>,
    group: &Group,
    may_be: impl Fn(&Proposal) -> bool,
) -> Option<ProposalId> {
    let req = form.req;
    let all = group.unfinished().filter(|candidate| may_be(candidate));
    form.choice(
        "proposal",
        all.map(|candidate| {
            (
                candidate.view.proposal,
                candidate.view.proposal.to_string(),
                req.proposal_link(group, candidate).text,
            )
        }),
    )
}

/// A choice among the decisions that a house is reviewing.
pub(super) fn notice(form: &mut Form<'_>, house: &Group) -> Option<(String, ProposalId)> {
    let req = form.req;
    // A link that names a decision also fills in a title, which would be false for any other.
    let linked = req.query_param("notice");
    let open = house.state.notices.iter().filter(|review| review.is_open());
    let offered = open.filter(|review| linked.is_empty() || notice_key(review) == linked);
    let options = offered.map(|review| {
        let title = (req.model.group(&review.view.group)).and_then(|group| {
            Some(req.proposal_title(group, group.proposal(review.view.proposal)?))
        });
        let label = format!(
            "{}: #{} {}",
            req.group_link(&review.view.group).text,
            review.view.proposal,
            title.unwrap_or_else(|| req.words.foreign(&review.view.title))
        );
        (
            (review.view.group.clone(), review.view.proposal),
            notice_key(review),
            label,
        )
    });
    form.choice("notice", options)
}

fn spend(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let to = form.payee("to", group);
    let coin = form.coin(group);
    let cycle = pool(form, group);
    Some(Action::Spend {
        to: to?,
        amount: vec![coin?],
        cycle,
    })
}

fn give(form: &mut Form<'_>, own: &Group) -> Option<Action> {
    let group = form.other_group(own);
    let coin = form.coin(own);
    let cycle = pool(form, own);
    let chain = &form.req.chain;
    let is_remote = |address: &str| chain.group(address).and_then(Group::remote).is_some();
    if group.as_deref().is_some_and(is_remote) {
        form.add_error("group", form.req.t("fault-coins-other-site"));
    }
    Some(Action::Contribute {
        group: group?,
        amount: vec![coin?],
        cycle,
    })
}

fn cancel_invitations(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    let batches = group.batches().iter();
    let options = batches
        .filter(|batch| group.is_open(batch, req.now()))
        .map(|batch| {
            let inviter = req.member_name(group, batch.spec.inviter);
            let label = say!(
                req.words,
                "batch-label",
                batch = batch.batch,
                count = batch.spec.count,
                inviter = inviter
            );
            (batch.batch, batch.batch.to_string(), label)
        });
    let batch = form.choice("batch", options)?;
    Some(Action::CancelInvitations { batch })
}

fn rescind(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let is_pending = |proposal: &Proposal| {
        can_rescind(group, proposal) || (proposal.receipt.is_some() && proposal.mirrors().is_none())
    };
    Some(Action::Rescind {
        proposal: proposal(form, group, is_pending)?,
    })
}

/// Reads a seat's weight. The field appears only if the charter uses fixed weights.
fn weight(form: &mut Form<'_>, group: &Group) -> Option<u64> {
    let is_fixed =
        group.state.about.charter.charter.weighting.basis == folkmoot_api::charter::Basis::Fixed;
    is_fixed.then(|| form.number("weight", 1..=MAX_WEIGHT))?
}

fn standing(form: &mut Form<'_>) -> Option<Standing> {
    let words = &form.req.words;
    let options = STANDINGS.map(|standing| {
        let name = standing.as_str();
        (
            standing,
            name.to_owned(),
            words.term("standing-choice", name),
        )
    });
    form.choice("standing", options)
}

fn admit(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let name = form.member_name();
    let wallet = form.wallet();
    if let Some(seat) = wallet
        .as_ref()
        .and_then(|wallet| group.state.seats.of(wallet.key()))
    {
        form.add_error(
            "wallet",
            say!(
                form.req.words,
                "fault-seated",
                seat = form.req.words.seat(seat.seat)
            ),
        );
    }
    admitted(
        form,
        group,
        name,
        wallet.map(|wallet| Holder::person(vec![wallet])),
    )
}

fn admit_group(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let other = form.other_group(group).zip(form.days("lead-time"));
    let name = form.optional(Form::member_group_name).or_else(|| {
        let (address, _) = other.as_ref()?;
        Some(form.req.chain.group(address)?.name().to_owned())
    });
    form.mark_public("public-field");
    // The field appears only for a group on another site, whose name is unknown here.
    form.hide(&["name"]);
    if other.is_some() && name.is_none() {
        form.add_error("name", form.req.t("fault-empty"));
    }
    admitted(
        form,
        group,
        name,
        other.map(|(address, lead_time)| Holder::Group { address, lead_time }),
    )
}

fn admitted(
    form: &mut Form<'_>,
    group: &Group,
    name: Option<String>,
    holder: Option<Holder>,
) -> Option<Action> {
    form.preset("standing", Standing::Core.as_str());
    let standing = standing(form);
    let weight = weight(form, group);
    Some(Action::AdmitSeat {
        seat: SeatSpec {
            name: name?,
            holder: holder?,
            standing: standing?,
            weight,
        },
    })
}

fn change(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let seat = form.seat(group, |_| true);
    let chosen = seat.and_then(|seat| group.state.seats.get(seat));
    form.optional(|form| {
        let name = match chosen {
            Some(seat) if seat.holder.is_group() => form.member_group_name(),
            _ => form.member_name(),
        };
        let standing = standing(form);
        let weight = weight(form, group);
        Some(Action::ChangeSeat {
            seat: seat?,
            revision: chosen?.revision,
            name,
            standing,
            holder: None,
            weight,
        })
    })
}

/// This has a form of its own, so that nobody takes it for a correction, or for the way to replace a lost passkey.
fn new_holder(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let seat = form.seat(group, |seat| !seat.holder.is_group());
    let name = form.member_name();
    let wallet = form.wallet();
    form.describe_as("new-holder");
    Some(Action::ChangeSeat {
        seat: seat?,
        revision: group.state.seats.get(seat?)?.revision,
        name: Some(name?),
        standing: None,
        holder: Some(Holder::person(vec![wallet?])),
        weight: None,
    })
}

fn appoint(form: &mut Form<'_>, group: &Group, apprentice: bool) -> Option<Action> {
    let seat = form.serving_seat(group);
    let (seat, role) = seat.zip(form.role(group))?;
    Some(Action::Appoint {
        seat,
        role: Some(role),
        apprentice,
    })
}

fn release(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let seat = form.seat(group, |_| true);
    let role = form.optional(|form| form.role(group));
    Some(Action::Release { seat: seat?, role })
}

pub(super) fn withdraw_upstream(form: &mut Form<'_>, own: &Group) -> Option<Action> {
    let req = form.req;
    let groups = own
        .state
        .about
        .uplinks
        .iter()
        .filter_map(|link| req.model.group(&link.group));
    let options = groups.flat_map(|above| {
        let origin = above
            .state
            .seats
            .of(own.address())
            .map(|seat| Origin::Own { seat: seat.seat });
        above
            .unfinished()
            .filter(move |proposal| {
                proposal.is_undecided() && Some(&proposal.view.origin) == origin.as_ref()
            })
            .map(|proposal| {
                let link = req.proposal_link(above, proposal);
                (
                    Action::WithdrawUpstream {
                        group: above.address().to_owned(),
                        proposal: proposal.view.proposal,
                    },
                    link.href,
                    link.text,
                )
            })
    });
    form.choice("proposal", options)
}

fn withdraw_objection(form: &mut Form<'_>, own: &Group) -> Option<Action> {
    let req = form.req;
    let options = blocks::standing(req.services(), own)
        .into_iter()
        .map(|block| {
            let link = req.proposal_link(block.joint, block.blocked);
            (block.withdrawal(), link.href, link.text)
        });
    form.choice("proposal", options)
}

fn veto(form: &mut Form<'_>, house: &Group) -> Option<Action> {
    const GROUNDS: [Ground; 3] = [
        Ground::MisalignedWithPurpose,
        Ground::BreachOfAgreement,
        Ground::CaptureOrMalice,
    ];
    let ((group, proposal), ground) =
        notice(form, house).zip(form.term("ground", &GROUNDS, Ground::as_str))?;
    Some(Action::Veto {
        group,
        proposal,
        ground,
    })
}

fn answer(form: &mut Form<'_>, own: &Group) -> Option<Action> {
    let req = form.req;
    let mut options = Vec::new();
    for house in own
        .state
        .about
        .houses
        .iter()
        .filter_map(|link| req.model.group(&link.group))
    {
        for notice in house
            .state
            .notices
            .iter()
            .filter(|notice| notice.view.group == own.address())
        {
            for concern in notice
                .concerns
                .iter()
                .filter(|concern| concern.answer.is_none() && !concern.withdrawn)
            {
                let label = format!(
                    "#{} · {}",
                    notice.view.proposal,
                    req.seat_link(house, concern.seat).text
                );
                options.push((
                    (house.address(), notice.view.proposal, concern.seat),
                    concern_key(house, notice, concern),
                    label,
                ));
            }
        }
    }
    let ((house, proposal, seat), text) = form
        .choice("concern", options)
        .zip(form.lines("answer", MAX_CONCERN))?;
    Some(Action::AnswerConcern {
        house: house.to_owned(),
        proposal,
        seat,
        text,
    })
}

fn call(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let words = &form.req.words;
    let contract = form.payee("contract", group);
    let msg = form.field(
        "message",
        Control::Area,
        |text| match serde_json::from_slice::<serde::de::IgnoredAny>(text.as_bytes()) {
            Ok(_) => Ok(Binary::from(text.as_bytes())),
            Err(error) => Err(say!(
                words,
                "fault-json",
                line = error.line(),
                column = error.column()
            )),
        },
    );
    form.mark_public("public-field");
    let funds = form.coins_to_send(group);
    Some(Action::Call {
        contract: contract?,
        msg: msg?,
        funds,
    })
}
