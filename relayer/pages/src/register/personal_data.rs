//! The page on which a member, or a former member, exports or erases what this site holds about them.

use askama::Template;
use folkmoot_api::msg::SeatView;
use folkmoot_journal::Group;
use folkmoot_protocol::site::{MemberData, PersonalData};
use folkmoot_services::books::erase_payee_names;
use folkmoot_services::discussion::erase_posts_of;
use folkmoot_services::register::is_erased;
use folkmoot_words::say;
use serde_json::json;

use super::{Reference, add_texts};
use crate::error::Refusal;
use crate::invitations::Invitee;
use crate::request::{Answer, Reply, RequestContext};
use crate::signing::require_sign_in;
use crate::ui::{Form, Page, rfc3339};

const PATH: &str = "/my-data";
/// Selects the names and reasons of seat `$2` since the time `$3`, and the names with the hashes `$4` and `$5`.
const OWN_TEXTS: &str = "FROM private_texts WHERE grp = $1 AND \
    (kind IN ('name', 'reason') AND seat = $2 AND at >= $3 OR kind = 'name' AND hash IN ($4, $5))";

#[derive(Template)]
#[template(path = "screens/personal_data.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    groups: Vec<Membership<'a>>,
}

struct Membership<'a> {
    group: String,
    about: String,
    /// Warns that the chain has the member's name.
    is_public: bool,
    is_erased: bool,
    /// Warns that an import would bring the data back.
    awaits_import: bool,
    erase: Form<'a>,
}

/// One person's data in one group.
struct Owner<'a> {
    req: &'a RequestContext,
    group: &'a Group,
    seat: &'a SeatView,
    /// When the seat passed to this person, or 0. Earlier rows are a previous holder's.
    since: i64,
    invitee: Option<Invitee>,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let (mut page, words) = (Page::named(req, "my-data"), &req.words);
    let Some(wallet) = require_sign_in(&mut page).await else {
        return page.finish();
    };
    let (mut groups, mut exported) = (Vec::new(), Vec::new());
    let memberships = req.chain.seats_of(wallet).flat_map(|(group, _)| {
        // Somebody who left and came back has had several seats.
        let all = group.state.seats.all().iter();
        let own = all.filter(|seat| seat.holder.keys().contains(&wallet));
        own.map(move |seat| (group, seat))
    });
    for (group, seat) in Vec::from_iter(memberships) {
        let erase = Form::about(
            req,
            "erase-data",
            format!("{}-{}", group.address(), seat.seat),
        );
        if erase.is_sent() {
            Owner::new(req, group, seat).await?.erase().await?;
            return Ok(Answer::redirect(format!("{PATH}?erased=yes")));
        }
        if req.query_param("format") == "json" {
            exported.push(Owner::new(req, group, seat).await?.export().await?);
        }
        groups.push(Membership {
            awaits_import: req.awaits_import(group),
            is_erased: is_erased(&req.site.db, group.address(), &seat.name).await?,
            group: words.foreign(group.name()),
            about: match seat.left_at {
                Some(at) => say!(words, "member-left", day = words.day(at, req.now())),
                None => say!(
                    words,
                    "member-joined",
                    day = words.day(seat.since, req.now())
                ),
            },
            is_public: Reference::parse(&seat.name).is_none(),
            erase,
        });
    }
    if req.query_param("format") == "json" {
        let data = PersonalData {
            key: wallet.to_owned(),
            groups: exported,
        };
        let file = format!("{:#}", json!(data));
        return Ok(Answer::File("my-data.json".to_owned(), file.into()));
    }
    if !req.query_param("erased").is_empty() {
        page.success(req.t("data-erased"));
    }
    page.screen(&Screen { req, groups });
    page.finish()
}

impl<'a> Owner<'a> {
    async fn new(
        req: &'a RequestContext,
        group: &'a Group,
        seat: &'a SeatView,
    ) -> Result<Self, Refusal> {
        let since = group
            .successions()
            .get(&seat.seat)
            .map_or(0, |one| one.at.cast_signed());
        let invitee = Invitee::of_seat(&req.site.db, group, seat.seat).await?;
        Ok(Self {
            req,
            group,
            seat,
            since,
            invitee,
        })
    }

    /// Returns the hashes of the current name and of the name on the invitation, which were stored without a seat.
    fn names(&self) -> [String; 2] {
        let invited = self.invitee.as_ref().map_or("", |one| &one.name);
        [&self.seat.name, invited].map(|name| {
            Reference::parse(name)
                .map(Reference::hex)
                .unwrap_or_default()
        })
    }

    async fn export(&self) -> Result<MemberData, Refusal> {
        let (db, group, seat) = (
            self.req.site.db.readers(),
            self.group.address(),
            i64::from(self.seat.seat.0),
        );
        let [name, invited] = self.names();
        let texts = sqlx::query_as(sqlx::AssertSqlSafe(format!(
            "SELECT kind, body {OWN_TEXTS} ORDER BY at"
        )));
        let texts = texts
            .bind(group)
            .bind(seat)
            .bind(self.since)
            .bind(name)
            .bind(invited);
        let texts: Vec<(String, String)> = texts.fetch_all(db).await?;
        let of_kind = |wanted: &str| {
            Vec::from_iter(
                texts
                    .iter()
                    .filter(|(kind, _)| kind == wanted)
                    .map(|(_, body)| body.clone()),
            )
        };
        let bank = sqlx::query_scalar(
            "SELECT details FROM bank_details WHERE grp = $1 AND seat = $2 AND holds_from >= $3 AND details != ''",
        );
        let bank: Vec<String> = bank
            .bind(group)
            .bind(seat)
            .bind(self.since)
            .fetch_all(db)
            .await?;
        Ok(MemberData {
            group: self.group.name().to_owned(),
            address: group.to_owned(),
            member_number: self.seat.seat.0,
            name_on_chain: self.seat.name.clone(),
            joined: rfc3339(self.seat.since),
            left: self.seat.left_at.map(rfc3339),
            names: of_kind("name"),
            email: self.invitee.as_ref().map(|one| one.email.clone()),
            reasons: of_kind("reason"),
            bank_details: bank,
        })
    }

    async fn erase(&self) -> Result<(), Refusal> {
        let (group, seat) = (self.group.address(), i64::from(self.seat.seat.0));
        let keys = self.group.state.seats.keys(self.seat.seat);
        // The email address is how a member hears of a recovery, so whoever has their phone mustn't remove it.
        if keys.is_some_and(|keys| keys.recovery.is_some() || !keys.approvals.is_empty()) {
            return Err(Refusal::conflict("erase-during-recovery"));
        }
        let mut transaction = self.req.site.db.begin_write().await?;
        let (db, [name, invited]) = (transaction.connection(), self.names());
        let texts = sqlx::query(sqlx::AssertSqlSafe(format!("DELETE {OWN_TEXTS}")));
        let texts = texts
            .bind(group)
            .bind(seat)
            .bind(self.since)
            .bind(name)
            .bind(invited);
        texts.execute(&mut *db).await?;
        // The empty rows make the next details wait for the notice, like any other change.
        let bank = sqlx::query(
            "UPDATE bank_details SET details = '', proof = '' WHERE grp = $1 AND seat = $2",
        );
        bank.bind(group).bind(seat).execute(&mut *db).await?;
        erase_posts_of(db, group, self.seat.seat, self.since).await?;
        for wallet in self.seat.holder.keys() {
            let mail = sqlx::query("DELETE FROM subscriptions WHERE wallet = $1 AND groups = $2");
            mail.bind(wallet).bind(group).execute(&mut *db).await?;
        }
        if let Some(invitee) = &self.invitee {
            invitee.delete_request(db).await?;
            let email = sqlx::query("UPDATE invitees SET email = '' WHERE token = $1");
            email.bind(&invitee.token).execute(&mut *db).await?;
        }
        erase_payee_names(db, group, self.seat.seat, self.since).await?;
        add_texts(db, group, &[], self.req.now()).await?;
        Ok(transaction.commit().await?)
    }
}
