//! The kinds of row in the tables `private_texts`, `posts` and `tokens`.

use super::treatment::Covered::{No, Partly, Yes};
use super::treatment::{Class, EVERYWHERE, Treatment, only_in_backups};
use crate::base::posts::post::Kind;
use crate::base::register::TextKind;

pub const TEXT_KINDS: &[Class<TextKind>] = &[
    (&[TextKind::Name, TextKind::Reason], EVERYWHERE),
    (
        &[TextKind::Text],
        Treatment {
            erasure: Partly("objections and concerns go, but proposals are the group's record"),
            ..EVERYWHERE
        },
    ),
    (
        &[TextKind::Record],
        Treatment {
            erasure: Partly("a payee's name goes, but the group must keep its books"),
            ..EVERYWHERE
        },
    ),
    (
        &[TextKind::File],
        Treatment {
            export: No("a receipt is the group's, and is downloaded from its payment"),
            erasure: No(
                "the group must keep its books. Only a receipt that was never submitted goes",
            ),
            ..EVERYWHERE
        },
    ),
];

pub const POST_KINDS: &[Class<Kind>] = &[
    (
        &[Kind::Round, Kind::Share, Kind::Draft, Kind::Comment],
        EVERYWHERE,
    ),
    (
        &[Kind::File],
        Treatment {
            erasure: Partly("the logo and adopted documents are the group's"),
            ..EVERYWHERE
        },
    ),
    (
        &[Kind::Poll],
        Treatment {
            erasure: Partly("an election's only text is the name of a role"),
            ..EVERYWHERE
        },
    ),
    (
        &[Kind::Meeting],
        Treatment {
            erasure: No("meetings and their minutes are the group's record"),
            ..EVERYWHERE
        },
    ),
];

const SHORT_LIVED: Treatment = Treatment {
    export: Yes,
    erasure: Yes,
    archive: No("it works only on this site"),
    backup: Partly("a restore deletes it"),
};

pub const TOKEN_KINDS: &[Class<&str>] = &[
    (&["signing"], SHORT_LIVED),
    (
        &["session"],
        Treatment {
            erasure: No("it covers all groups, and ends on the account page"),
            ..SHORT_LIVED
        },
    ),
    (
        &["unsent"],
        Treatment {
            export: No("only its browser may read it, and signing out deletes it"),
            erasure: Partly(
                "one from another browser stays for an hour, unless it has the member's key or address",
            ),
            ..SHORT_LIVED
        },
    ),
    (
        &["planned-group"],
        Treatment {
            export: No("its names are exported from the register"),
            ..SHORT_LIVED
        },
    ),
    (
        &[
            "challenge",
            "device-link",
            "edited-groups",
            "handled-request",
            "join-request",
            "recovery-request",
            "recovery-code",
            "recovery-reminder",
        ],
        only_in_backups("it has only public keys and hashes, and expires"),
    ),
    (
        &["joined-notice", "mailing", "group-moving"],
        only_in_backups("it names no person or address, and expires"),
    ),
];
