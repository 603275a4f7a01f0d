//! The REST routes for members' accounts.

use folkmoot_protocol::site_api::Route;

use crate::base::paging::{PageQuery, Paged};
use crate::books::account_lines::types::{
    AccountAmount, Corrected, CorrectionAnswer, DuesAccount, MemberAccount, MemberPayment,
    NewCorrection, StakesSwitch, WaitingCorrection,
};
use crate::signing::preflight::routes::PreparedAct;

pub const ACCOUNTS: Route<PageQuery, Paged<DuesAccount>> = Route::get(
    "/api/v1/groups/{group}/books/accounts",
    "memberAccounts",
    "As an officer, list everybody's dues and share capital",
);

pub const ACCOUNT: Route<(), MemberAccount> = Route::get(
    "/api/v1/groups/{group}/books/accounts/{id}",
    "memberAccount",
    "Get the lines of your account, or as an officer of anybody's",
);

pub const CORRECTIONS: Route<PageQuery, Paged<WaitingCorrection>> = Route::get(
    "/api/v1/groups/{group}/books/corrections",
    "waitingCorrections",
    "List the corrections of accounts that wait for confirmation",
);

pub const CORRECT: Route<NewCorrection, Corrected> = Route::post(
    "/api/v1/groups/{group}/books/corrections",
    "correctAccounts",
    "Add arrears or share capital, change a charge or a rate, or credit a payment",
);

pub const ANSWER: Route<CorrectionAnswer, Corrected> = Route::post(
    "/api/v1/groups/{group}/books/corrections/answer",
    "answerCorrection",
    "Confirm or discard a waiting correction",
)
.session_only();

pub const PAYMENTS: Route<PageQuery, Paged<MemberPayment>> = Route::get(
    "/api/v1/groups/{group}/books/member-payments",
    "memberPayments",
    "As an officer, list the income and charges with the accounts that they are credited to",
);

pub const TO_REVIEW: Route<PageQuery, Paged<MemberPayment>> = Route::get(
    "/api/v1/groups/{group}/books/member-payments/to-review",
    "paymentsToReview",
    "As an officer, list the payments that may be dues, with suggestions",
);

pub const REPAY: Route<AccountAmount, PreparedAct> = Route::post(
    "/api/v1/groups/{group}/books/repay",
    "proposeRepayment",
    "Prepare a proposal to repay share capital or overpaid dues",
);

pub const SWITCH_STAKES: Route<StakesSwitch, StakesSwitch> = Route::post(
    "/api/v1/groups/{group}/books/stakes/switch",
    "switchStakes",
    "Choose whether the site offers members to pay in stakes",
);
