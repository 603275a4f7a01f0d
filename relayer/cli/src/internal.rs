//! Private items that the integration tests check directly.

pub use crate::argv::resolve::value_kind;
pub use crate::chain::code::{choose, in_order_of_use, other_codes_note};
pub use crate::commands::carry::Carried;
pub use crate::commands::carry::outcome::FileOutcome;
pub use crate::commands::commons::details::outline;
pub use crate::commands::commons::reports::RecordReport;
pub use crate::commands::definition::program_for;
pub use crate::commands::delegate::describe as describe_delegation;
pub use crate::commands::deploy::decisions::Decision;
pub use crate::commands::deploy::instructions::MemberOptions;
pub use crate::commands::keys::phrase::{Row, read_rows};
pub use crate::commands::relay::plan::{Next, next};
pub use crate::commands::relay::status::Progress;
pub use crate::commands::role::{describe as describe_role, spend};
pub use crate::commands::verify::minutes::check_json;
pub use crate::help::with_sections;
pub use crate::output::{bad, bold, good, indent, sanitize, warn};
pub use crate::relayer_api::{RelayerApi, is_refusal, problem};
pub use crate::signing::file::{Content, FileError, Order, Signature, SignedFile};
pub use crate::signing::recovery_code::{LENGTH, RecoveryCode};
pub use crate::signing::sealing::is_sealed_copy;
pub use crate::signing::web_app::check_challenge;

pub mod display {
    pub use crate::display::{
        action_in, charter, describe_roll_up, inline_text, instant, locale, plain_reason,
        proposal_title, seat, status, tally, text, until,
    };
}

pub mod parse {
    pub use crate::parse::amount::{coin, coin_in, coin_or_none, coins, money};
    pub use crate::parse::{
        action, address, choice, claimant, cycle, degrees, duration, holder, member, payment,
        period, preset, rule,
    };
}
