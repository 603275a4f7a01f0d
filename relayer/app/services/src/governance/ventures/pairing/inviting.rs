//! The inviting site's part: it describes its plan, takes the answer, and sets the terms of the link.

use folkmoot_journal::{Group, Model};
use folkmoot_protocol::links::proxy::limits::MAX_DOCUMENTS;
use folkmoot_protocol::links::{LinkKind, Party, Terms};
use folkmoot_protocol::site_api::ventures::{OversightSide, PartnerSite, PlanStage};

use super::record::{AFTERMATH, Pairing};
use super::site::{check_allowed, explain, links_of, origin_of};
use super::wire::{
    Answer, Body, Closure, Heard, Identity, Invitation, MAX_EARLIER, Offer, PartnerStatus, Place,
    Reply, Status,
};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::secret::id_of;
use crate::governance::founding::links as founder_links;
use crate::governance::ventures::host::Host;
use crate::governance::ventures::progress::Progress;
use crate::governance::ventures::terms::{account_holder, earlier_partners, offered_fraction};
use crate::governance::ventures::{access, creation};
use crate::links::oversight_rules::response_time;
use crate::links::ventures::agreed::member_cap;
use crate::links::ventures::plan::{INVITER, Oversight, Plan, PlanKind, Remote, RemoteLink};
use crate::links::ventures::store;

/// Starts calling the site that a voting member of the inviting group has named.
pub async fn name_site(
    cx: Context<'_>,
    host: &impl Host,
    id: &str,
    named: PartnerSite,
) -> Result<Plan, Error> {
    let plan = access::plan(cx, id).await?;
    access::require_in_inviter(cx, &plan, Operation::PairWithSite)?;
    check_open(cx, &plan, named.partner)?;
    start(cx, host, &plan, named.partner, origin_of(&named.site)?).await?;
    Ok(plan)
}

/// Returns the address at which a link's holder continues on their own site. This site also starts calling that one, in
/// case it can't be reached from there.
pub async fn refer_to_site(
    cx: Context<'_>,
    host: &impl Host,
    secret: &str,
    site: &str,
) -> Result<String, Error> {
    let found = store::by_link(cx.db, &id_of(secret)).await?;
    let (plan, number) = found.ok_or(Closure::Unknown)?;
    check_open(cx, &plan, number)?;
    let site = origin_of(site)?;
    match start(cx, host, &plan, number, site.clone()).await {
        // The quota limits this site's calls. The other site can still call.
        Err(error) if error.code != "pairing-quota" => return Err(error),
        _ => {}
    }
    let from: String = url::form_urlencoded::byte_serialize(host.origin().as_bytes()).collect();
    Ok(format!("{site}/partner/{secret}?from={from}"))
}

async fn start(
    cx: Context<'_>,
    host: &impl Host,
    plan: &Plan,
    number: usize,
    site: String,
) -> Result<(), Error> {
    if site == host.origin() {
        return Err(Error::invalid("site-is-own"));
    }
    check_allowed(cx, &site)?;
    let partner = plan.partners.get(number).ok_or(Closure::Unknown)?;
    let before = Pairing::load(cx.db, &partner.link_hash).await?;
    let is_repeat = |before: &Pairing| before.site == site && before.closure.is_none();
    if !before.as_ref().is_some_and(is_repeat) {
        let link = partner.link_hash.clone();
        let pairing = Pairing::start(cx, before.as_ref(), link, site, plan.inviter()).await?;
        pairing.save(cx.db, before.as_ref()).await?;
    }
    host.wake_pairings();
    Ok(())
}

/// Checks that a partner's link can still be answered.
fn check_open(cx: Context<'_>, plan: &Plan, number: usize) -> Result<(), Closure> {
    let partner = plan.partners.get(number).ok_or(Closure::Unknown)?;
    if partner.link_hash.is_empty() {
        Err(Closure::Unknown)
    } else if partner.has_answered() {
        Err(Closure::Used)
    } else if plan.cancelled_at.is_some() || cx.require_active(plan.inviter()).is_err() {
        Err(Closure::Ended)
    } else if partner.link_expires <= cx.now() {
        Err(Closure::Expired)
    } else {
        Ok(())
    }
}

/// Returns this site's note for the site whose group has answered, or for any site while none has.
pub fn note(cx: Context<'_>, origin: &str, plan: &Plan, number: usize) -> Body {
    let link = plan.link_with(number);
    if link.is_none()
        && let Err(closure) = check_open(cx, plan, number)
    {
        return Body::Closed(closure);
    }
    Body::Invitation(Box::new(Invitation {
        offer: offer(plan, number),
        status: status(cx.chain, origin, plan),
        terms: link.map(|link| link.terms.clone()),
    }))
}

pub fn offer(plan: &Plan, number: usize) -> Offer {
    let places = plan.partners.iter().map(|partner| Place {
        name: partner.name.clone(),
        share: partner.share,
        weight: partner.weight,
    });
    let invited = plan.partners.get(number);
    Offer {
        kind: plan.kind(),
        name: plan.name.clone(),
        denom: plan.denom.clone(),
        votes: plan.votes,
        account_holder: plan.account_holder,
        voting_period: plan.voting_period,
        is_public: plan.is_public,
        oversight: plan.oversight.map(without_funders),
        small_payments: plan.small_payments.clone(),
        places: places.collect(),
        number,
        expires: invited.map_or(0, |partner| partner.link_expires),
    }
}

/// A person has a seat only on their own site.
const fn without_funders(oversight: Oversight) -> Oversight {
    Oversight {
        has_funders: false,
        ..oversight
    }
}

pub fn status(chain: &Model, origin: &str, plan: &Plan) -> Status {
    let progress = Progress::of(plan, chain);
    let identity = |number| match plan.remote(number) {
        Some(remote) => Some(Identity {
            name: remote.name.clone(),
            site: remote.site.clone(),
            members: remote.members,
        }),
        None => plan.group_of(chain, number).map(|group| Identity {
            name: group.name().to_owned(),
            site: origin.to_owned(),
            members: group.state.about.group.core_seats,
        }),
    };
    let partners = progress.partners.iter().enumerate();
    let partners = partners.map(|(number, partner)| PartnerStatus {
        state: partner.state,
        group: identity(number),
    });
    let mut earlier = earlier_partners(chain, plan);
    earlier.truncate(MAX_EARLIER);
    Status {
        stage: progress.stage,
        deadline: plan.deadline,
        partners: partners.collect(),
        earlier,
        holder: (plan.is_admission() && plan.denom.is_some()).then(|| account_holder(chain, plan)),
        fraction: offered_fraction(chain, plan),
        federation: plan.federation.clone(),
    }
}

/// Takes in a note from an invited site. Returns the plan as it is then, or why that site has no part in it.
pub async fn hear<H: Host>(
    cx: Context<'_>,
    host: &H,
    before: Plan,
    number: usize,
    heard: &Heard,
) -> Result<Result<Plan, Closure>, H::Error> {
    let mut plan = before.clone();
    let is_new = match (before.link_with(number), &heard.body) {
        (Some(link), _) if link.signer != heard.signer => return Ok(Err(Closure::Used)),
        (Some(link), Body::Reply(reply)) => {
            let offered = &reply.answer.party;
            if link.partner() != offered {
                return Ok(Err(Closure::Used));
            }
            note_state(cx, &mut plan, number, heard.time, reply);
            false
        }
        // That site has been restored, or another of its members has the link.
        (Some(_), _) => return Ok(Err(Closure::Used)),
        (None, Body::Reply(reply)) => {
            if let Err(closure) = check_answer(cx, &before, number, heard, reply)? {
                return Ok(Err(closure));
            }
            let terms = terms(cx, host, &before, number, &reply.answer).await?;
            if terms.check().is_err() {
                return Ok(Err(Closure::Mismatch));
            }
            admit(cx, &mut plan, number, heard, reply, terms)?;
            true
        }
        (None, _) => false,
    };
    if plan != before {
        let called = Pairing::load(cx.db, &heard.link).await?;
        let mut transaction = cx.db.begin_write().await?;
        store::save_in(transaction.connection(), Some(&before), &plan).await?;
        if is_new {
            let until = AFTERMATH.after(plan.deadline);
            let pairing = Pairing {
                starts: called.iter().flat_map(|old| old.starts.clone()).collect(),
                ..Pairing::new(
                    heard.link.clone(),
                    heard.site.clone(),
                    plan.inviter(),
                    until,
                )
            };
            pairing
                .save_in(transaction.connection(), called.as_ref())
                .await?;
        }
        transaction.commit().await?;
        founder_links::withdraw(cx.db, &heard.link).await?;
        host.wake_pairings();
    }
    Ok(Ok(plan))
}

fn note_state(cx: Context<'_>, plan: &mut Plan, number: usize, time: u64, reply: &Reply) {
    let partner = plan.partners.get_mut(number);
    if let Some(remote) = partner.and_then(|partner| partner.remote.as_mut())
        && let Some(link) = &mut remote.link
        && link.heard_at <= time
        && remote.state != reply.state
    {
        link.heard_at = time;
        remote.state = reply.state;
        remote.since = cx.now();
    }
}

fn check_answer(
    cx: Context<'_>,
    plan: &Plan,
    number: usize,
    heard: &Heard,
    reply: &Reply,
) -> Result<Result<(), Closure>, Error> {
    let party = &reply.answer.party;
    if reply.secret.as_deref().map(id_of).as_ref() != Some(&heard.link) {
        return Ok(Err(Closure::Unknown));
    }
    if let Err(closure) = check_open(cx, plan, number) {
        return Ok(Err(closure));
    }
    let is_own_site = origin_of(&party.url).is_ok_and(|site| site == heard.site);
    if reply.answer.offer != offer(plan, number).hash() || !is_own_site {
        return Ok(Err(Closure::Mismatch));
    }
    let is_same = |other: &Party| other.chain_id == party.chain_id && other.group == party.group;
    let mut answered = (0..plan.partners.len()).filter_map(|other| plan.link_with(other));
    let is_in_plan = answered.any(|link| is_same(link.partner()));
    let inviter = plan.group_of(cx.chain, INVITER);
    let is_linked = links_of(cx)?.statuses().iter().any(|link| {
        is_same(link.partner())
            && inviter.is_some_and(|inviter| has_place(plan, inviter, &link.own().proxy))
    });
    if is_in_plan || is_linked {
        Ok(Err(Closure::AlreadyPartner))
    } else {
        Ok(Ok(()))
    }
}

/// Whether a proxy already has the place that the plan offers.
fn has_place(plan: &Plan, inviter: &Group, proxy: &str) -> bool {
    let about = &inviter.state.about;
    let links = match plan.side_of(INVITER) {
        Some(OversightSide::Team) => &about.houses,
        Some(OversightSide::Overseer) => &about.reviewed,
        None => return plan.is_admission() && plan.has_seated(inviter, proxy),
    };
    links.iter().any(|link| link.group == proxy)
}

/// The salt commits the proxy's address, and so the fingerprint, to the offer.
fn salt(plan: &Plan, number: usize) -> String {
    let link = plan.partners.get(number).map(|partner| &partner.link_hash);
    let offer = offer(plan, number).hash();
    id_of(&format!(
        "inviter {} {offer}",
        link.map_or("", String::as_str)
    ))
}

async fn terms<H: Host>(
    cx: Context<'_>,
    host: &H,
    plan: &Plan,
    number: usize,
    answer: &Answer,
) -> Result<Terms, H::Error> {
    let inviter = plan.group_of(cx.chain, INVITER);
    let inviter = inviter.ok_or_else(Error::try_later)?;
    let (group, name) = match plan.kind() {
        PlanKind::Venture => {
            let address = creation::future_address(cx, host, plan).await?;
            (address, plan.name.as_str())
        }
        PlanKind::Admission | PlanKind::Oversight => (inviter.address().to_owned(), inviter.name()),
    };
    let salt = salt(plan, number);
    let own = links_of(cx)?.party(&group, name, salt.as_bytes()).await;
    let own = own.map_err(explain)?;
    let other = answer.party.clone();
    let (kind, upper, lower, period) = match plan.side_of(INVITER) {
        None => (LinkKind::Membership, own, other, answer.period),
        Some(OversightSide::Team) => (LinkKind::Oversight, other, own, answer.period),
        Some(OversightSide::Overseer) => (LinkKind::Oversight, own, other, response_time(inviter)),
    };
    let admission = inviter.state.about.charter.charter.admission.iter();
    let required = admission
        .filter(|_| plan.is_admission())
        .flat_map(|admission| &admission.documents);
    let documents = required.map(|document| document.kind.clone());
    Ok(Terms {
        kind,
        upper,
        lower,
        period,
        max_members: member_cap(answer.members),
        documents: documents.take(MAX_DOCUMENTS).collect(),
    })
}

fn admit(
    cx: Context<'_>,
    plan: &mut Plan,
    number: usize,
    heard: &Heard,
    reply: &Reply,
    terms: Terms,
) -> Result<(), Error> {
    let link = RemoteLink {
        is_upper: terms.upper != reply.answer.party,
        terms,
        salt: salt(plan, number),
        signer: heard.signer.clone(),
        heard_at: heard.time,
        time_to_decide: reply.answer.time_to_decide,
        is_ready: false,
    };
    plan.oversight = plan.oversight.map(without_funders);
    let partner = plan.partners.get_mut(number).ok_or(Closure::Unknown)?;
    partner.group = Some(link.proxy().to_owned());
    partner.answered_at = Some(cx.now());
    partner.remote = Some(Remote {
        name: reply.answer.party.name.clone(),
        site: heard.site.clone(),
        members: reply.answer.members,
        state: reply.state,
        since: cx.now(),
        link: Some(link),
    });
    Ok(())
}

/// Creates the proxies and the venture once everybody has answered. Until then, the inviter can discard an answer.
pub async fn prepare<H: Host>(cx: Context<'_>, host: &H, plan: &mut Plan) -> Result<(), H::Error> {
    if plan.crosses_sites() && Progress::of(plan, cx.chain).stage == PlanStage::Voting {
        creation::ensure_proxies(cx, plan).await?;
        creation::ensure_venture(cx, host, plan).await?;
    }
    Ok(())
}
