//! Every kind of proposal, with its answers and its effect, in an order in which each finds what it needs.
//!
//! A case runs only if its page links to it. In an answer, `{lead}` is the group's lead time in days, `{date}` is a
//! month from now, `{key}` is a newcomer's wallet, and `{code}` is the short code of a new device. In a page or a
//! field's name, `{newest}` is the number of the newest member. In a page, `{proposal}` and `{batch}` are the
//! newest of their kind, and `{joint}` is the newest proposal of the joint group above.

use Effect::{Adds, Fewer, Linked, More, Pays, Shows};

/// What must differ once a proposal has passed.
#[derive(Clone, Copy, Debug)]
pub(super) enum Effect {
    /// The answer to one of the contract's queries has the text more often.
    More(&'static str, &'static str),
    Fewer(&'static str, &'static str),
    /// The books' balance falls by this many cents.
    Pays(u64),
    Adds(u64),
    /// One of the group's pages has the text more often.
    Shows(&'static str, &'static str),
    /// One more proposal has this status, in the first group that a query lists.
    Linked(&'static str, &'static str),
}

/// What members have to do, besides sending the form and voting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extra {
    Nothing,
    /// A payment passes first, and fails for lack of money.
    FailedPayment,
    /// The proposer first pays in $10 for the next funding round.
    Stake,
    /// Like `Stake`, and another member contests it.
    ContestedStake,
    /// A candidate stands, and the members mark ballots.
    Election,
    /// The member whose account is being recovered contests that afterwards.
    Contest,
    /// This member of another club opens the link, and both sides ask their groups to vote.
    Link(&'static str),
    /// The group first makes a proposal in a joint group above it.
    JointProposal,
    /// The site starts to serve the new committee.
    Committee,
    /// A member of the Divers proposes it in that club.
    ByTheDivers,
    /// All members of the Anglers first leave their club.
    AnglersLeave,
}

#[derive(Clone, Copy)]
pub(super) struct Case {
    /// The form's path, as [`super::crawl::kind_of`] returns it.
    pub(super) kind: &'static str,
    /// The group's page that links to the form.
    pub(super) from: &'static str,
    pub(super) form: &'static str,
    pub(super) answers: &'static [(&'static str, &'static str)],
    pub(super) effect: Effect,
    pub(super) extra: Extra,
}

const fn case(
    kind: &'static str,
    answers: &'static [(&'static str, &'static str)],
    effect: Effect,
) -> Case {
    Case {
        kind,
        from: "propose",
        form: "review",
        answers,
        effect,
        extra: Extra::Nothing,
    }
}

impl Case {
    const fn on(self, from: &'static str) -> Self {
        Self { from, ..self }
    }

    const fn in_form(self, form: &'static str) -> Self {
        Self { form, ..self }
    }

    const fn with(self, extra: Extra) -> Self {
        Self { extra, ..self }
    }
}

pub(super) const PAYMENT: &[(&str, &str)] = &[
    ("amount", "5"),
    ("supplier", "Boats Ltd"),
    ("group", "Divers"),
];
const NEWCOMER: (&str, &str) = ("seat", "Nia");
const BOARD: (&str, &str) = ("role", "board");
const HOLDERS: &str = "\"since\"";
const ROUNDS: Effect = More("cycles", "\"ends_at\"");
const ENDED_SEATS: Effect = Fewer("seats", "\"left_at\":null");

#[rustfmt::skip]
pub(super) const CASES: &[Case] = &[
    // The team's second proposal is the payment under review.
    case("propose/answer", &[("answer", "It is for the seedlings")], Shows("proposals/2", "for the seedlings")).on("proposals/2"),
    case("propose/veto", &[], Linked("reviewed", "\"vetoed\"")).on("house"),
    case("propose/statement", &[], More("proposals", "\"executed\"")),
    case("propose/spend", PAYMENT, Pays(500)),
    case("payments/new", PAYMENT, Pays(500)).on("treasury"),
    case("payments/new?payee=me", PAYMENT, Pays(500)).on("payments/new"),
    case("payments/new?payee=member", PAYMENT, Pays(500)).on("payments/new"),
    case("payments/new?payee=supplier", PAYMENT, Pays(500)).on("payments/new"),
    case("payments/new?payee=group", PAYMENT, Pays(500)).on("payments/new"),
    case("propose/rescind", &[], More("proposals", "\"rescinded\"")).on("proposals/{proposal}").with(Extra::FailedPayment),
    case("funding/accept", &[], Adds(1_000)).on("treasury").with(Extra::ContestedStake),
    case("funding/round", &[("ends-on", "{date}")], ROUNDS).on("treasury").with(Extra::Stake),
    case("propose/document", &[("document", "House rules"), ("text", "Be kind")], More("documents", "\"sha256\"")).on("about"),

    case("invitations", &[("members", "Ivy Lane\tivy@example.org")], More("invitations", "\"claimed\"")).on("seats").in_form("invite"),
    case("propose/cancel-invitations", &[], Shows("invitations", "xpired")).on("invitations/{batch}"),
    // Only a group that uses coins links to this form, but its address works in every group.
    case("propose/admit", &[("name", "Nia"), ("wallet", "{key}"), ("standing", "observer")], More("seats", "\"observer\"")).on("propose/admit"),
    case("propose/restore-vote", &[("voters-{newest}", "on")], Fewer("seats", "\"observer\"")).on("seats/{newest}"),
    case("propose/suspend", &[("voters-{newest}", "on")], More("seats", "\"observer\"")).on("seats/{newest}"),
    case("propose/change", &[NEWCOMER, ("standing", "contributor")], More("seats", "\"contributor\"")).on("seats/{newest}"),
    case("propose/role", &[("built-in-role", "board"), ("filling", "decision"), ("term", "730")], More("roles", "\"board\"")).on("roles").in_form("save-rule"),
    case("propose/meeting-rules", &[], More("meetings", "\"notice\"")).on("about").in_form("save-rule"),
    case("propose/apprentice", &[NEWCOMER, BOARD], Fewer("roles", "\"apprentices\":[]")).on("roles"),
    case("propose/appoint", &[NEWCOMER, BOARD], More("roles", HOLDERS)).on("seats/{newest}"),
    case("propose/release", &[NEWCOMER, BOARD], Fewer("roles", HOLDERS)).on("seats/{newest}"),
    case("seats/N/restore", &[("short-code", "{code}")], More("keys", "\"initiator\""))
        .on("seats/{newest}").in_form("propose-recovery").with(Extra::Contest),
    case("propose/settle-recovery", &[], Fewer("keys", "\"initiator\"")).on("seats/{newest}"),

    case("propose/committee", &[("name", "Party"), ("committee-{newest}", "on"), ("committee-budget", "20")], More("subgroups", "\"group\"")).on("about").with(Extra::Committee),
    case("propose/top-up", &[("amount", "5")], Pays(500)).on("seats"),

    case("propose/join", &[("group", "Divers"), ("lead-time", "{lead}")], More("uplinks", "\"offered\"")).on("about"),
    case("propose/representative", &[NEWCOMER], More("representatives", "\"standing\"")).on("seats/{newest}"),
    case("propose/leave-group", &[("group", "Divers")], Fewer("uplinks", "\"offered\"")).on("about"),
    // A joint group can oversee another only while a person is among its members.
    case("/oversight/new", &[("side", "overseer"), ("other", "Anglers")], More("reviewed", "\"linked\"")).on("about").in_form("terms").with(Extra::Link("Al")),
    case("propose/end-review", &[("group", "Anglers")], Fewer("reviewed", "\"linked\"")).on("about"),
    case("propose/remove", &[NEWCOMER], ENDED_SEATS).on("seats/{newest}"),

    case("propose/rule", &[("rule-quorum", "61")], More("charter", "\"numerator\":61")).on("charter").in_form("save-rule"),
    case("propose/bylaws", &[("notice-days", "1")], More("bylaws", "\"notice\":86400")).on("propose/bylaws").in_form("save-rule"),
    case("propose/tellers", &[("tellers-1", "on"), ("tellers-2", "on"), ("tellers-3", "on")], More("bylaws", "\"threshold\"")).on("elections"),
    case("elections", &[], More("bylaws", "\"secret_elections\":false")).on("elections"),
    case("propose/election", &[], More("roles", "\"seat\":1")).on("roles").with(Extra::Election),

    case("funding/round", &[("ends-on", "{date}")], ROUNDS).on("treasury").with(Extra::Stake),
    // This follows the payments, because nobody accepts the handover, and it can't be spent until then.
    case("books/holder", &[], More("joint_books", "\"from\"")).on("treasury"),
    case("books/ask", &[("amount", "30")], Fewer("joint_books", "\"requested\":\"0\"")).on("treasury"),
    case("books/pay-in", &[], More("joint_books", "\"entry\"")).on("treasury"),
    case("/ventures/invite", &[("partner-1", "Divers")], More("seats", "\"linked\"")).on("seats").in_form("terms").with(Extra::Link("Di")),
    case("books/leave", &[], ENDED_SEATS).on("treasury").with(Extra::ByTheDivers),
    case("/ventures/new", &[("name", "Regatta"), ("partner-1", "Divers")], More("uplinks", "\"linked\"")).on("about").in_form("terms").with(Extra::Link("Di")),
    case("propose/withdraw-upstream", &[], Linked("uplinks", "\"withdrawn\"")).on("{joint}").with(Extra::JointProposal),

    case("/oversight/new", &[("side", "team"), ("other", "Anglers")], More("houses", "\"linked\"")).on("about").in_form("terms").with(Extra::Link("Al")),
    case("propose/dismiss-house", &[("group", "Anglers")], Fewer("houses", "\"linked\"")).on("about").with(Extra::AnglersLeave),

    case("propose/charter", &[("preset", "consumer-cooperative")], More("charter", "\"budget\"")).on("about"),
    case("propose/admit-group", &[("group", "Divers"), ("lead-time", "1")], More("seats", "\"offered\"")).on("about"),
    case("rename", &[("name", "Trekkers")], Shows("about", "· Trekkers ·")).on("about").in_form("rename"),
];

/// The cases after which the group's pages offer little. They run after those pages have been visited.
#[rustfmt::skip]
pub(super) const LAST_CASES: &[Case] = &[
    case("federation/become", &[("dues-currency", "USD")], Shows("seats", "Member co-ops")).on("about"),
    case("federation/end", &[], Shows("about", "Have co-ops as members")).on("about"),
    case("propose/end-committee", &[], More("charter", "\"sunset\":1")).on("about"),
    case("books/close", &[], Fewer("joint_books", "\"running\"")).on("treasury"),
];
