//! Describes a plan in sentences. The invitation, the status page and the proposals all use the same ones.

use cosmwasm_std::Coin;
use folkmoot_api::limits::RELAY_TIME;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::{Group, Model};
use folkmoot_protocol::site_api::ventures::{PlanPartner, VenturePlan, VentureVotes};
use folkmoot_rules::Seconds;
use folkmoot_words::{Words, say};

use super::oversight_terms::oversight_terms;
use super::progress::{NEWCOMER, Progress};
use super::voting_time;
use crate::base::group_names;
use crate::base::membership::group_in_seat;
use crate::books::newcomer_fraction;
use crate::links::ventures::plan::{FederationTerms, INVITER, Plan, PlanKind};

#[derive(Debug, Clone, Copy)]
pub enum Topic {
    Votes,
    Money,
    Privacy,
    Leaving,
    Sites,
    Warning,
}

/// Returns the venture's name, or says who will oversee whom.
pub fn title(words: &Words, chain: &Model, plan: &Plan) -> String {
    let Some(oversight) = plan.oversight else {
        return words.foreign(&plan.name);
    };
    say!(
        words,
        "oversight-plan",
        team = words.foreign(plan.name_of(chain, oversight.team)),
        overseer = words.foreign(plan.name_of(chain, oversight.overseer()))
    )
}

/// Returns the heading of a link's page, and the subject of its mail.
pub fn invitation_line(words: &Words, chain: &Model, plan: &Plan, invited: &str) -> String {
    let key = match plan.oversight {
        None if plan.replaces_delegate() => "federation-passes-vote",
        None => "forming-invites",
        Some(oversight) if oversight.is_asked_by_team() => "oversight-asks",
        Some(_) => "oversight-offers",
    };
    say!(
        words,
        key,
        inviter = words.foreign(plan.name_of(chain, INVITER)),
        group = words.foreign(invited)
    )
}

pub fn terms(words: &Words, chain: &Model, plan: &Plan) -> Vec<(Topic, String)> {
    let mut terms = match (plan.oversight, &plan.federation) {
        (Some(oversight), _) => oversight_terms(words, chain, plan, oversight),
        (None, Some(terms)) => federation_terms(words, chain, plan, terms).into(),
        (None, None) => venture_terms(words, chain, plan).into(),
    };
    terms.extend(newcomer_terms(words, chain, plan));
    terms.extend(sharing_terms(words, plan));
    if plan.crosses_sites() {
        terms.extend(site_terms(words, chain, plan));
    }
    terms
}

/// Returns a late partner's fraction of income and costs, until it has joined.
pub(super) fn offered_fraction(chain: &Model, plan: &Plan) -> Option<(i64, i64)> {
    if let Some(original) = &plan.original {
        return original.fraction;
    }
    let address = plan.address_of(NEWCOMER).unwrap_or_default();
    let share = plan.partners.get(NEWCOMER)?.share;
    newcomer_fraction(admitting(chain, plan)?, address, share)
}

/// Says what a late partner's share gives it. On another site, its members can't read the accounts before they join.
fn newcomer_terms(words: &Words, chain: &Model, plan: &Plan) -> Option<(Topic, String)> {
    let denom = plan.denom.as_deref().filter(|_| plan.is_admission())?;
    let share = plan.partners.get(NEWCOMER)?.share;
    let fraction = match &plan.original {
        Some(original) => original.fraction,
        None => Some(offered_fraction(chain, plan)?),
    };
    let part = say!(
        words,
        "forming-terms-part",
        group = words.foreign(plan.name_of(chain, NEWCOMER)),
        amount = words.money(&Coin::new(share, denom))
    );
    let later = match fraction {
        Some((own, all)) => say!(
            words,
            "forming-terms-fraction",
            fraction = format!("{own}/{all}")
        ),
        None => say!(words, "forming-terms-ask-fraction"),
    };
    Some((Topic::Money, format!("{part} {later}")))
}

fn sharing_terms(words: &Words, plan: &Plan) -> Option<(Topic, String)> {
    let sharing = plan.sharing?;
    let limit = words.money(&Coin::new(sharing.limit, plan.denom.as_deref()?));
    let (topic, key) = if plan.crosses_sites() && plan.is_admission() {
        (Topic::Warning, "sharing-terms-remote-newcomer")
    } else if plan.crosses_sites() {
        (Topic::Warning, "sharing-terms-other-site")
    } else if sharing.limit.is_zero() {
        (Topic::Money, "sharing-terms-no-limit")
    } else if sharing.covers_paying {
        (Topic::Money, "sharing-terms-paying")
    } else {
        (Topic::Money, "sharing-terms-booking")
    };
    Some((topic, say!(words, key, limit = limit)))
}

/// Says what the groups trust each other's hosts with, and what happens while a site is offline.
fn site_terms(words: &Words, chain: &Model, plan: &Plan) -> Vec<(Topic, String)> {
    let mut terms = vec![(Topic::Sites, say!(words, "pairing-terms-hosts"))];
    for number in 0..plan.partners.len() {
        if let Some(link) = plan.link_with(number)
            && plan.votes == VentureVotes::Members
        {
            let capped = plan.original.as_ref().map_or(number, |own| own.number);
            let cap = say!(
                words,
                "pairing-terms-cap",
                group = words.foreign(plan.name_of(chain, capped)),
                members = link.terms.max_members
            );
            terms.push((Topic::Votes, cap));
        }
    }
    let are_two_equals = plan.votes == VentureVotes::Equal && plan.partners.len() == 2;
    match plan.kind() {
        PlanKind::Oversight => terms.push((Topic::Sites, say!(words, "pairing-terms-held"))),
        PlanKind::Venture if are_two_equals => {}
        _ => terms.push((Topic::Warning, say!(words, "pairing-terms-offline"))),
    }
    terms
}

fn venture_terms(words: &Words, chain: &Model, plan: &Plan) -> [(Topic, String); 4] {
    let privacy = if plan.is_public {
        "forming-terms-public"
    } else {
        "forming-terms-private"
    };
    let leaving = match plan.denom {
        Some(_) => "forming-terms-leaving-books",
        None => "forming-terms-leaving",
    };
    [
        (
            Topic::Votes,
            format!(
                "{} {} {}",
                votes(words, chain, plan),
                say!(words, "forming-terms-own-rule"),
                setting(words, chain, plan)
            ),
        ),
        (Topic::Money, money(words, chain, plan)),
        (Topic::Privacy, say!(words, privacy)),
        (Topic::Leaving, say!(words, leaving)),
    ]
}

fn federation_terms(
    words: &Words,
    chain: &Model,
    plan: &Plan,
    terms: &FederationTerms,
) -> [(Topic, String); 4] {
    let mut voting = vec![
        votes(words, chain, plan),
        say!(words, "forming-terms-own-rule"),
    ];
    voting.extend(
        terms
            .delegate
            .map(|_| say!(words, "federation-terms-delegate")),
    );
    let dues = match &terms.dues {
        Some(dues) => {
            let every = say!(words, "dues-per", every = dues.every.as_str());
            say!(
                words,
                "federation-terms-dues",
                amount = words.money(&dues.amount),
                every = every
            )
        }
        None => say!(words, "federation-terms-no-dues"),
    };
    let privacy = if plan.is_public {
        "federation-terms-public"
    } else {
        "federation-terms-private"
    };
    [
        (Topic::Votes, voting.join(" ")),
        (Topic::Money, dues),
        (Topic::Privacy, say!(words, privacy)),
        (Topic::Leaving, say!(words, "federation-terms-leaving")),
    ]
}

/// Returns the joint group that is inviting a further partner.
fn admitting<'m>(chain: &'m Model, plan: &Plan) -> Option<&'m Group> {
    plan.venture_in(chain).filter(|_| plan.is_admission())
}

fn votes(words: &Words, chain: &Model, plan: &Plan) -> String {
    let weights = plan.partners.iter().enumerate();
    let mut weights: Vec<_> = weights
        .filter_map(|(number, partner)| {
            Some((plan.name_of(chain, number).to_owned(), partner.weight?))
        })
        .collect();
    match plan.votes {
        VentureVotes::Equal if plan.is_admission() => say!(words, "forming-terms-one-vote"),
        VentureVotes::Equal if plan.partners.len() == 2 => say!(words, "forming-terms-both"),
        VentureVotes::Equal => say!(words, "forming-terms-most"),
        VentureVotes::Members => say!(words, "forming-terms-members"),
        VentureVotes::Money if weights.is_empty() => say!(words, "forming-terms-stakes"),
        VentureVotes::Money => {
            weights.extend(earlier_partners(chain, plan));
            let each = weights.into_iter().map(|(name, votes)| {
                say!(
                    words,
                    "forming-terms-weight",
                    group = words.foreign(&name),
                    votes = votes
                )
            });
            let key = if plan.federation.is_some() {
                "forming-terms-coop-votes"
            } else {
                "forming-terms-fixed"
            };
            say!(words, key, votes = words.list(each))
        }
    }
}

/// Returns the name and votes of each partner that a newcomer would join.
pub(super) fn earlier_partners(chain: &Model, plan: &Plan) -> Vec<(String, u64)> {
    if let Some(original) = &plan.original {
        return original.earlier.clone();
    }
    let newcomer = plan.address_of(NEWCOMER).unwrap_or_default();
    let seats = admitting(chain, plan)
        .into_iter()
        .flat_map(|joint| joint.state.seats.held_by_groups());
    let others = seats.filter(|seat| !seat.holder.keys().contains(&newcomer));
    others
        .map(|seat| (partner_name(chain, seat), seat.weight))
        .collect()
}

fn partner_name(chain: &Model, seat: &SeatView) -> String {
    let group = group_in_seat(chain, seat);
    group.map_or(seat.name.as_str(), Group::name).to_owned()
}

/// Returns the name of the group whose bank account holds the money.
pub(super) fn account_holder(chain: &Model, plan: &Plan) -> String {
    let reported = plan.original.as_ref();
    let reported = reported.and_then(|original| original.holder.clone());
    let running = admitting(chain, plan).and_then(|joint| {
        let seat = joint.state.seats.of(&joint.joint_books()?.account_holder)?;
        Some(partner_name(chain, seat))
    });
    let planned = || plan.name_of(chain, plan.account_holder).to_owned();
    reported.or(running).unwrap_or_else(planned)
}

fn setting(words: &Words, chain: &Model, plan: &Plan) -> String {
    let time = voting_time::for_members(plan.voting_period, RELAY_TIME);
    let time = words.time(time.unwrap_or(Seconds::days(1)));
    let period = say!(words, "forming-terms-period", time = time);
    if !plan.is_admission() {
        return period;
    }
    let names = earlier_partners(chain, plan)
        .into_iter()
        .map(|(name, _)| words.foreign(&name));
    let others = say!(words, "forming-terms-others", groups = words.list(names));
    format!("{period} {others}")
}

fn money(words: &Words, chain: &Model, plan: &Plan) -> String {
    let Some(denom) = &plan.denom else {
        return say!(words, "forming-terms-no-books");
    };
    let first_payer = if plan.is_admission() { NEWCOMER } else { 0 };
    let shares = plan
        .partners
        .iter()
        .enumerate()
        .skip(first_payer)
        .map(|(number, partner)| {
            let amount = words.money(&Coin::new(partner.share, denom));
            say!(
                words,
                "forming-terms-share",
                group = words.foreign(plan.name_of(chain, number)),
                amount = amount
            )
        });
    say!(
        words,
        "forming-terms-money",
        shares = words.list(shares),
        holder = words.foreign(&account_holder(chain, plan))
    )
}

/// Returns the public facts that tell a partner from a namesake, once a group has answered.
pub fn identity_of(words: &Words, chain: &Model, plan: &Plan, number: usize) -> Option<String> {
    let (members, identity) = match plan.remote(number) {
        Some(remote) => {
            let site = group_names::host_of(&remote.site);
            (remote.members, say!(words, "pairing-on-site", site = site))
        }
        None => {
            let group = plan.group_of(chain, number)?;
            let members = group.state.about.group.core_seats;
            (members, group_names::identity(words, group))
        }
    };
    Some(say!(
        words,
        "forming-identity",
        members = members,
        identity = identity
    ))
}

pub fn sentences(words: &Words, chain: &Model, plan: &Plan) -> Vec<String> {
    let terms = terms(words, chain, plan).into_iter();
    terms.map(|(_, sentence)| sentence).collect()
}

pub(super) fn proposal_text(words: &Words, chain: &Model, plan: &Plan) -> String {
    let groups = (0..plan.partners.len()).filter_map(|number| {
        let name = words.foreign(plan.name_of(chain, number));
        let identity = identity_of(words, chain, plan, number)?;
        Some(format!("{name} ({identity})"))
    });
    let mut paragraphs = vec![say!(
        words,
        "forming-terms-parties",
        groups = words.list(groups)
    )];
    paragraphs.extend(sentences(words, chain, plan));
    paragraphs.extend((0..plan.partners.len()).filter_map(|number| {
        Some(say!(
            words,
            "pairing-terms-code",
            group = words.foreign(plan.name_of(chain, number)),
            code = plan.fingerprint(number)?
        ))
    }));
    if plan.denom.is_some() && !plan.is_admission() {
        paragraphs.push(say!(
            words,
            "forming-terms-deadline",
            day = words.full_date(plan.deadline)
        ));
    }
    paragraphs.join("\n\n")
}

/// Describes a plan for programs.
pub fn report(words: &Words, chain: &Model, plan: &Plan) -> VenturePlan {
    let progress = Progress::of(plan, chain);
    let partners = progress
        .partners
        .iter()
        .enumerate()
        .map(|(number, partner)| PlanPartner {
            partner: number,
            name: plan.name_of(chain, number).to_owned(),
            group: plan.address_of(number).map(str::to_owned),
            share: plan.share_of(number),
            state: partner.state,
            side: plan.side_of(number),
            site: plan.remote(number).map(|remote| remote.site.clone()),
            fingerprint: plan.fingerprint(number),
        });
    VenturePlan {
        id: plan.id.clone(),
        name: match plan.oversight {
            Some(_) => title(words, chain, plan),
            None => plan.name.clone(),
        },
        stage: progress.stage,
        venture: plan.venture.clone(),
        terms: sentences(words, chain, plan),
        deadline: plan.deadline,
        partners: partners.collect(),
        links: Vec::new(),
    }
}
