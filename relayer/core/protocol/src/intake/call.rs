//! A member's own transaction.

use cosmwasm_std::Coin;
use folkmoot_api::msg::ExecuteMsg;

/// A contract call that a member sends and pays for from their own account.
#[derive(Debug, Clone, Copy)]
pub struct Call<'a> {
    /// The client's IP address, or `None` if the client is exempt from rate limits.
    pub from: Option<std::net::IpAddr>,
    /// The member's account.
    pub sender: &'a str,
    /// The address of the group's contract.
    pub group: &'a str,
    /// The message to execute.
    pub message: &'a ExecuteMsg,
    /// The coins to send with the message.
    pub funds: &'a [Coin],
}
