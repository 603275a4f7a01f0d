//! Comments, files, polls, meetings and subscriptions in a members-only group.

use folkmoot_rules::wallet_formats::eip191_digest;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_services::Error;
use folkmoot_services::deletion::{delete_post, delete_post_in};
use folkmoot_services::discussion::files::{self, NewFile};
use folkmoot_services::discussion::polls::routes::NewPoll;
use folkmoot_services::discussion::routes::NewComment;
use folkmoot_services::discussion::{Author, Kind, comments, logos, polls, recent, topics};
use folkmoot_services::meetings::routes::{NewMeeting, NewMinutes};
use folkmoot_services::meetings::{self, MinutesContent};
use folkmoot_services::paging::PageQuery;
use folkmoot_services::query::Query;
use folkmoot_services::subscriptions::mail::{self, Subscription};
use folkmoot_services::subscriptions::{self, links, mailed};
use harness::builders::{charter, ethereum, member, signer};
use harness::site::Visit;
use harness::world::World;
use serde_json::{Value, json};

use crate::site::Site;

const TENT: ProposalId = ProposalId(1);
const DAY: u64 = 86_400;

/// Ann, Bea and Cy have seats 1, 2 and 3 in a group with one proposal.
struct Forum {
    world: World,
    site: Site,
    address: String,
    wallets: [String; 3],
}

impl Forum {
    async fn open() -> Self {
        let world = World::with(&["founder", "club's relayer", "Ann"]).await;
        let members = [member("Ann"), signer("Bea"), signer("Cy")];
        let wallets = members
            .each_ref()
            .map(|seat| seat.holder.keys()[0].to_owned());
        let address = world.create_group("club", charter(3), members.into()).await;
        world.propose("Ann", &address, "Tent", Vec::new()).await;
        let site = Site::new(&world, &[("club", &address)]).await;
        site.make_private(&address, "USD").await;
        Self {
            world,
            site,
            address,
            wallets,
        }
    }

    async fn visit(&self, index: usize) -> Visit {
        self.site.visit(Some(&self.wallets[index])).await
    }
}

#[track_caller]
fn refusal<T>(result: Result<T, Error>) -> (u16, &'static str) {
    let error = result.err().expect("it should be refused");
    (error.status, error.code)
}

fn comment(text: &str) -> NewComment {
    NewComment {
        text: text.to_owned(),
        reply_to: None,
    }
}

fn poll(choices: &[&str], days: u32) -> NewPoll {
    NewPoll {
        question: "Where to?".to_owned(),
        choices: choices.iter().map(ToString::to_string).collect(),
        days,
    }
}

fn meeting(at: u64, link: Option<&str>) -> NewMeeting {
    NewMeeting {
        title: "Assembly".to_owned(),
        at,
        link: link.map(str::to_owned),
        ..NewMeeting::default()
    }
}

fn file(content: &[u8]) -> NewFile<'_> {
    NewFile {
        name: "file",
        content,
    }
}

#[tokio::test]
async fn comments_are_paged_searched_and_deleted_only_by_their_author() {
    let club = Forum::open().await;
    let visits = [club.visit(0).await, club.visit(1).await];
    let [ann, bea] = visits.each_ref().map(Visit::context);
    let group = ann.group(&club.address).unwrap();
    for text in ["Is it dry?", "Is it big?", "Is it cheap?"] {
        comments::add(bea, group, TENT, comment(text))
            .await
            .unwrap();
    }
    let mut query = PageQuery {
        cursor: None,
        limit: Some(2),
    };
    let first = comments::list(ann, group, TENT, &query).await.unwrap();
    assert_eq!(first.comments.len(), 2);
    query.cursor = first.next;
    let last = comments::list(ann, group, TENT, &query).await.unwrap();
    assert_eq!(last.comments[0].text, "Is it cheap?");
    assert_eq!(last.comments[0].author, "Bea");
    assert_eq!(last.next, None);

    let sought = Query::new("DRY");
    let found = recent::matching(ann, group, &sought).await.unwrap();
    let id = found[0].post.id;
    assert_eq!(refusal(delete_post(ann, id).await), (403, "not-yours"));
    let elsewhere = delete_post_in(bea, "another group", Kind::Comment, id).await;
    assert_eq!(refusal(elsewhere), (404, "no-such-path"));
    delete_post(bea, id).await.unwrap();
    assert!(
        recent::matching(ann, group, &sought)
            .await
            .unwrap()
            .is_empty()
    );
}

#[tokio::test]
async fn a_stranger_can_read_and_write_nothing_but_sees_the_logo() {
    let club = Forum::open().await;
    let visits = [club.visit(0).await, club.site.visit(Some("stranger")).await];
    let [ann, stranger] = visits.each_ref().map(Visit::context);
    let group = ann.group(&club.address).unwrap();
    files::attach(ann, group, TENT, file(b"An offer"))
        .await
        .unwrap();
    assert_eq!(files::download(ann, 1).await.unwrap().content, b"An offer");
    let png = file(b"\x89PNG one");
    logos::replace(ann, group, png, None).await.unwrap();
    let unseen = logos::replace(ann, group, file(b"\x89PNG two"), None).await;
    assert_eq!(refusal(unseen), (409, "logo-changed"));
    let script = logos::replace(ann, group, file(b"<svg/>"), Some(2)).await;
    assert_eq!(refusal(script), (400, "malformed"));

    let refusals = [
        refusal(comments::add(stranger, group, TENT, comment("Hello")).await),
        refusal(recent::matching(stranger, group, &Query::new("offer")).await),
        refusal(recent::latest(stranger, group).await),
        refusal(files::attach(stranger, group, TENT, png).await),
        refusal(files::download(stranger, 1).await),
        refusal(logos::remove(stranger, group, 2).await),
        refusal(topics::open_round(stranger, group, "Why?").await),
        refusal(polls::ask(stranger, group, poll(&["Lake", "Hills"], 1)).await),
        refusal(polls::list(stranger, group).await),
        refusal(meetings::call(stranger, group, meeting(ann.now() + DAY, None)).await),
        refusal(meetings::list(stranger, group).await),
        refusal(links::renew(stranger).await),
    ];
    assert_eq!(refusals, [(403, "not-a-member"); 12]);
    assert_eq!(
        logos::image(stranger.db, 2).await.unwrap().content,
        png.content
    );
    assert_eq!(
        refusal(logos::image(stranger.db, 1).await),
        (404, "no-such-path")
    );
}

#[tokio::test]
async fn a_poll_counts_each_members_last_answer_until_its_author_closes_it() {
    let club = Forum::open().await;
    let visits = [club.visit(0).await, club.visit(1).await];
    let [ann, bea] = visits.each_ref().map(Visit::context);
    let group = ann.group(&club.address).unwrap();
    for (bad, reason) in [
        (poll(&["Lake"], 1), "2 to 20 choices, and this one has 1"),
        (poll(&["Lake", " Lake"], 1), "choice 2 repeats"),
        (poll(&["Lake", "Hills"], 0), "from 1 to 366, but is 0"),
    ] {
        let detail = polls::ask(ann, group, bad).await.unwrap_err().detail;
        assert!(detail.contains(reason), "{detail:?}");
    }
    let id = polls::ask(ann, group, poll(&["Lake", "Hills"], 2))
        .await
        .unwrap();
    assert_eq!(
        refusal(polls::answer(bea, group, id, 2).await),
        (400, "malformed")
    );
    for choice in [0, 1] {
        polls::answer(bea, group, id, choice).await.unwrap();
    }
    assert!(polls::unanswered(bea, group).await.unwrap().is_empty());
    assert_eq!(polls::unanswered(ann, group).await.unwrap().len(), 1);
    assert_eq!(
        polls::show(bea, group, id).await.unwrap().own_answer,
        Some(1)
    );

    assert_eq!(
        refusal(polls::close(bea, group, id).await),
        (403, "not-yours")
    );
    polls::close(ann, group, id).await.unwrap();
    assert_eq!(
        refusal(polls::answer(ann, group, id, 0).await),
        (409, "poll-closed")
    );
    let result = polls::show(ann, group, id).await.unwrap();
    assert_eq!(
        json!(result.choices),
        json!([{ "label": "Lake", "answers": 0 }, { "label": "Hills", "answers": 1 }])
    );
    assert_eq!(result.electorate, 3);
    assert_eq!(result.own_answer, None);
}

fn minutes(chair: u32, secretary: u32) -> NewMinutes {
    NewMinutes {
        chair: Author::direct(SeatId(chair)).into(),
        secretary: Author::direct(SeatId(secretary)).into(),
        notes: None,
        revision: Some(0),
    }
}

fn write(content: &MinutesContent<'_>) -> String {
    format!(
        "{} on {}",
        content.chair,
        content.agenda[0].proposal().unwrap().view.title
    )
}

fn signature(name: &str, message: &str) -> Value {
    hex::encode(ethereum(name).sign_digest(&eip191_digest(message)).unwrap()).into()
}

#[tokio::test]
async fn minutes_are_final_once_the_named_chair_and_secretary_have_signed() {
    let club = Forum::open().await;
    let visits = [club.visit(0).await, club.visit(1).await];
    let [ann, bea] = visits.each_ref().map(Visit::context);
    let group = ann.group(&club.address).unwrap();
    let tomorrow = ann.now() + DAY;
    for bad in [
        meeting(ann.now(), None),
        meeting(u64::MAX, None),
        meeting(tomorrow, Some("javascript:x")),
    ] {
        assert_eq!(
            refusal(meetings::call(ann, group, bad).await),
            (400, "malformed")
        );
    }
    let id = meetings::call(ann, group, meeting(tomorrow, None))
        .await
        .unwrap();
    let by_another = meetings::set_agenda(bea, group, id, &[TENT]).await;
    assert_eq!(refusal(by_another), (403, "meeting-not-editable"));
    let unknown = meetings::set_agenda(ann, group, id, &[ProposalId(9)]).await;
    assert_eq!(refusal(unknown), (400, "malformed"));
    meetings::set_agenda(ann, group, id, &[TENT]).await.unwrap();
    let early = meetings::draw_up_minutes(ann, group, id, minutes(2, 3), write).await;
    assert_eq!(refusal(early), (409, "meeting-not-begun"));

    club.world.advance(2 * DAY).await;
    let visits = [
        club.visit(0).await,
        club.visit(1).await,
        club.visit(2).await,
    ];
    let [ann, bea, cy] = visits.each_ref().map(Visit::context);
    let group = ann.group(&club.address).unwrap();
    let draw_up = |new| meetings::draw_up_minutes(ann, group, id, new, write);
    assert_eq!(refusal(draw_up(minutes(1, 1)).await), (400, "malformed"));
    assert_eq!(
        refusal(draw_up(minutes(1, 9)).await),
        (400, "signer-unknown")
    );
    draw_up(minutes(2, 3)).await.unwrap();
    assert_eq!(
        refusal(draw_up(minutes(3, 2)).await),
        (409, "minutes-edited")
    );
    assert_eq!(
        refusal(meetings::sign(ann, group, id, &[]).await),
        (403, "signers-only")
    );

    for (cx, name) in [(bea, "Bea"), (cy, "Cy")] {
        assert_eq!(meetings::unsigned(cx, group).await.unwrap().len(), 1);
        let shown = meetings::show(cx, group, id)
            .await
            .unwrap()
            .minutes
            .unwrap();
        assert_eq!(shown.text, "Bea on Tent");
        let message = shown.message_to_sign.unwrap();
        assert_eq!(
            refusal(meetings::sign(cx, group, id, &[]).await),
            (400, "malformed")
        );
        for wrong in [signature("Ann", &message), signature(name, "another text")] {
            let refused = meetings::sign(cx, group, id, &[wrong]).await;
            assert_eq!(refusal(refused), (403, "signature-foreign"));
        }
        meetings::sign(cx, group, id, &[signature(name, &message)])
            .await
            .unwrap();
    }
    assert_eq!(
        refusal(draw_up(minutes(3, 2)).await),
        (403, "meeting-not-editable")
    );
    assert_eq!(
        refusal(delete_post(ann, id).await),
        (409, "minutes-are-final")
    );
}

#[tokio::test]
async fn only_confirmed_addresses_get_mail_and_new_links_revoke_the_old() {
    let club = Forum::open().await;
    let visit = club.visit(0).await;
    let ann = visit.context();
    let db = ann.db;
    let subscription = Subscription::of_caller(ann, "ann@example.org", false).unwrap();
    let reserve = || mail::reserve_confirmation(db, &subscription.wallet, ann.clock, ann.now());
    for _ in 0..3 {
        reserve().await.unwrap();
    }
    assert_eq!(refusal(reserve().await), (429, "too-many-acts"));
    subscription.store_unconfirmed(db).await.unwrap();
    assert!(mail::confirmed(db).await.unwrap().is_empty());
    mailed::prune(db, ann.now() + 1).await.unwrap();
    let expired = mail::confirm(ann, &subscription.token).await;
    assert_eq!(refusal(expired), (404, "no-such-path"));

    subscription.store_unconfirmed(db).await.unwrap();
    mail::confirm(ann, &subscription.token).await.unwrap();
    let group = ann.group(&club.address).unwrap();
    subscriptions::cover(ann, group).await.unwrap();
    assert_eq!(
        mail::confirmed(db).await.unwrap()[0].groups,
        subscription.groups
    );

    let old = links::renew(ann).await.unwrap().calendar;
    let owner = links::calendar_owner(db, &old).await.unwrap().unwrap();
    assert!(owner.groups.includes(&club.address));
    assert!(links::feed_owner(db, &old).await.unwrap().is_none());
    links::renew(ann).await.unwrap();
    assert!(links::calendar_owner(db, &old).await.unwrap().is_none());
}
