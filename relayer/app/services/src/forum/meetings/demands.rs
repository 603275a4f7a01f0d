//! Members' demands for a meeting. Once a demand has enough supporters, any of them calls the meeting, so no officer
//! has to act. A demand is a post, and each member's support is a post in its thread. Both reach partners' sites
//! without their authors' names.

use std::collections::BTreeSet;

use folkmoot_api::limits::MAX_TITLE;
use folkmoot_journal::{Group, Model};
use folkmoot_rules::Seconds;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::agenda::checked_topics;
use super::calling::supporters_needed;
use super::meeting::{self, Meeting};
use super::routes::{Demand, NewDemand};
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::membership::{group_in_seat, with_partners_at};
use crate::base::notices::notice::{Notice, RECENT};
use crate::base::paths;
use crate::base::posts::post::{Author, Kind, Post};
use crate::forum::discussion::{Posts, add_post, author_in, read_thread, text};

pub(crate) const THREAD: &str = "demands";
/// How long members can support a demand and call its meeting.
const LIFETIME: Seconds = Seconds::days(120);

/// The details of a demand's post. Its JSON form is stored, and is part of a group's archive.
#[derive(Serialize, Deserialize)]
struct Details {
    topics: Vec<String>,
}

pub fn path(group: &Group, id: i64) -> String {
    paths::below(group.address(), &format!("meeting-demands/{id}"))
}

/// Starts a demand with the caller's support, and returns its ID.
pub async fn start(cx: Context<'_>, group: &Group, new: NewDemand) -> Result<i64, Error> {
    require_voter(cx, group)?;
    if supporters_needed(group).is_none() {
        return Err(Error::conflict("demands-not-in-rules"));
    }
    let title = text::line("the title", &new.title, MAX_TITLE)?;
    let topics = checked_topics(&new.topics)?;
    let details = json!(Details { topics }).to_string();
    let id = add_post(cx, group, THREAD, Kind::Meeting, title, details).await?;
    support(cx, group, id).await?;
    Ok(id)
}

pub async fn support(cx: Context<'_>, group: &Group, id: i64) -> Result<(), Error> {
    require_voter(cx, group)?;
    let demand = show(cx, group, id).await?;
    if !demand.is_supported_by_you {
        let text = say!(cx.words, "demand-support-post");
        add_post(
            cx,
            group,
            &id.to_string(),
            Kind::Meeting,
            text,
            String::new(),
        )
        .await?;
    }
    Ok(())
}

/// A meeting that has been called already still takes place.
pub async fn withdraw_support(cx: Context<'_>, group: &Group, id: i64) -> Result<(), Error> {
    let caller = author_in(cx, group)?;
    show(cx, group, id).await?;
    for post in support_posts(cx, group, id).await? {
        if post.author() == caller {
            Posts(cx.db).erase(post.id).await?;
        }
    }
    Ok(())
}

/// Refuses to delete a current demand that others support, because their support would go with it.
pub(crate) async fn require_deletable(cx: Context<'_>, post: &Post) -> Result<(), Error> {
    let is_current = post.thread == THREAD && cx.now() < LIFETIME.after(post.at);
    let Some(group) = cx.chain.group(&post.group).filter(|_| is_current) else {
        return Ok(());
    };
    let supports = support_posts(cx, group, post.id).await?;
    if supports.iter().all(|other| other.author() == post.author()) {
        return Ok(());
    }
    Err(Error::conflict("demand-has-supporters"))
}

/// Returns the demands that haven't expired, oldest first.
pub async fn list(cx: Context<'_>, group: &Group) -> Result<Vec<Demand>, Error> {
    let caller = author_in(cx, group)?;
    let Some(needed) = supporters_needed(group) else {
        return Ok(Vec::new());
    };
    let mut all = Vec::new();
    for post in read_thread(cx, group, THREAD).await? {
        let expires_at = LIFETIME.after(post.at);
        let details = serde_json::from_slice(post.details.as_bytes()).ok();
        let Some(Details { topics }) = details.filter(|_| !cx.has_reached(expires_at)) else {
            continue;
        };
        let posts = support_posts(cx, group, post.id).await?;
        let authors: Vec<_> = posts.iter().map(Post::author).collect();
        let voters = authors
            .iter()
            .filter_map(|author| voter(cx.chain, group, author));
        let supporters = u32::try_from(voters.collect::<BTreeSet<_>>().len()).unwrap_or(u32::MAX);
        let is_supported_by_you = authors.contains(&caller);
        let meetings = meetings_for(cx, group, &post).await?;
        let is_met = meetings
            .iter()
            .any(|meeting| meeting.organiser == caller || settles(cx, group, meeting));
        all.push(Demand {
            id: post.id,
            title: post.text,
            topics,
            started_at: post.at,
            expires_at,
            supporters,
            needed,
            is_supported_by_you,
            you_may_call: is_supported_by_you && supporters >= needed && !is_met,
            meeting: meetings.first().map(|meeting| meeting.id),
        });
    }
    Ok(all)
}

pub async fn show(cx: Context<'_>, group: &Group, id: i64) -> Result<Demand, Error> {
    let mut all = list(cx, group).await?.into_iter();
    all.find(|demand| demand.id == id)
        .ok_or_else(|| Error::missing("demand-unknown"))
}

/// Refuses a caller whose support wouldn't count.
pub fn require_voter(cx: Context<'_>, group: &Group) -> Result<(), Error> {
    match voter(cx.chain, group, &author_in(cx, group)?) {
        Some(_) => Ok(()),
        None => Err(Error::forbidden("demand-needs-vote")),
    }
}

/// Announces each new demand, and asks its supporters to call the meeting once they are enough.
pub(crate) async fn notices(cx: Context<'_>, group: &Group) -> Result<Vec<Notice>, Error> {
    let mut all = Vec::new();
    if supporters_needed(group).is_none() || author_in(cx, group).is_err() {
        return Ok(all);
    }
    for demand in list(cx, group).await? {
        if demand.meeting.is_some() {
            continue;
        }
        let key = format!("demand/{}/{}", group.address(), demand.id);
        let subject = cx.words.quoted(&demand.title);
        let path = path(group, demand.id);
        if demand.you_may_call {
            // A new member can raise the number of supporters that it needs.
            cx.mail_hints.note_duties();
            let title = say!(cx.words, "demand-task", title = subject);
            all.push(Notice::task(cx, group, format!("{key}/call"), title, path));
        } else if RECENT.after(demand.started_at) > cx.now() {
            let title = say!(cx.words, "demand-news", title = subject);
            all.push(Notice::update(
                cx,
                group,
                key,
                title,
                path,
                demand.started_at,
            ));
        }
    }
    Ok(all)
}

async fn support_posts(cx: Context<'_>, group: &Group, id: i64) -> Result<Vec<Post>, Error> {
    let mut posts = Posts(cx.db).thread(group, &id.to_string()).await?;
    posts.retain(|post| post.kind == Kind::Meeting && !post.text.is_empty());
    Ok(posts)
}

async fn meetings_for(
    cx: Context<'_>,
    group: &Group,
    demand: &Post,
) -> Result<Vec<Meeting>, Error> {
    let mut meetings = meeting::list(cx, group).await?;
    meetings.retain(|meeting| {
        meeting.plan.demanded_at == Some(demand.at)
            && meeting.title == demand.text
            && !meeting.is_cancelled
    });
    Ok(meetings)
}

/// Whether a meeting leaves the other supporters no reason to call their own. An opponent could support a demand only to
/// call its meeting for next year, and an officer to cancel it at the last moment.
fn settles(cx: Context<'_>, group: &Group, meeting: &Meeting) -> bool {
    const PROMPT: Seconds = Seconds::days(30);
    let rule = group.special_rules().calling.as_ref();
    let notice = rule.map_or(Seconds::ZERO, |rule| Seconds(rule.notice));
    let is_prompt = meeting.at <= PROMPT.after(notice.after(meeting.announced_at));
    meeting.has_begun(cx) || (is_prompt && has_independent_organiser(cx.chain, group, meeting))
}

/// Whether a meeting's organiser has a vote and holds no role.
pub(super) fn has_independent_organiser(chain: &Model, group: &Group, meeting: &Meeting) -> bool {
    let organiser = &meeting.organiser;
    let roles = group.state.about.roles.iter();
    let mut holders = roles.flat_map(|role| &role.holders);
    let is_officer = organiser.is_direct() && holders.any(|holder| holder.seat == organiser.seat);
    !is_officer && !meeting.plan.leaves_demand_open && voter(chain, group, organiser).is_some()
}

/// Whether a person's support counts today. Other sites can't check that, so they are sent no other support.
pub(crate) fn has_vote(chain: &Model, group: &Group, person: &Author) -> bool {
    voter(chain, group, person).is_some()
}

/// Returns the voter that a person's support counts for. A partner counts once, however many of its members sign.
fn voter(chain: &Model, group: &Group, person: &Author) -> Option<Author> {
    let home = person.home_group(chain, group)?;
    if home.remote().is_none() {
        let own = home.state.seats.get(person.seat)?;
        if own.left_at.is_some() || !own.standing.is_core() {
            return None;
        }
    }
    if home.address() == group.address() {
        return Some(person.clone());
    }
    // Another site's clock may be ahead, so a partner may seem to join in the future.
    let includes_home = |partner: &Group| {
        let below = with_partners_at(chain, partner, u64::MAX);
        below.iter().any(|group| group.address() == person.home)
    };
    let mut partners = group.state.seats.held_by_groups();
    let partner = partners.find(|seat| {
        seat.standing.is_core() && group_in_seat(chain, seat).is_some_and(includes_home)
    })?;
    Some(Author::direct(partner.seat))
}

/// Returns a demand's details as they cross a link, or `None` if no member could have entered the demand.
pub(crate) fn shared_details(title: &str, details: Value) -> Option<Value> {
    text::line("the title", title, MAX_TITLE).ok()?;
    let details: Details = serde_json::from_value(details).ok()?;
    let topics = checked_topics(&details.topics).ok()?;
    Some(json!(Details { topics }))
}
