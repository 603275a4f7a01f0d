//! Implements the public traits with the methods that release f30740b required.

use async_trait::async_trait;

/// Has no values, so none of these methods can run.
#[derive(Debug)]
#[expect(dead_code, reason = "it only has to compile")]
pub enum Never {}

impl folkmoot_wire::Decode for Never {
    fn decode(_: &mut folkmoot_wire::Source<'_>) -> Self {
        unreachable!()
    }
}

impl folkmoot_wire::Encode for Never {
    fn encode(&self, _: &mut folkmoot_wire::Sink) {
        unreachable!()
    }
}

impl folkmoot_chain::clock::Clock for Never {
    fn now(&self) -> u64 {
        unreachable!()
    }
    fn sleep(&self, _: std::time::Duration) -> futures::future::BoxFuture<'_, ()> {
        unreachable!()
    }
}

impl folkmoot_chain::Node for Never {
    async fn status(&self) -> Result<folkmoot_chain::Status, folkmoot_chain::ChainError> {
        unreachable!()
    }
    async fn account(
        &self,
        _: &str,
    ) -> Result<Option<folkmoot_chain::Account>, folkmoot_chain::ChainError> {
        unreachable!()
    }
    async fn simulate(
        &self,
        _: Vec<u8>,
    ) -> Result<folkmoot_chain::Simulation, folkmoot_chain::ChainError> {
        unreachable!()
    }
    async fn broadcast(
        &self,
        _: Vec<u8>,
    ) -> Result<folkmoot_chain::TxHash, folkmoot_chain::ChainError> {
        unreachable!()
    }
    async fn transaction(
        &self,
        _: folkmoot_chain::TxHash,
    ) -> Result<Option<folkmoot_chain::TxResult>, folkmoot_chain::ChainError> {
        unreachable!()
    }
    async fn block(
        &self,
        _: u64,
    ) -> Result<Option<folkmoot_chain::BlockView>, folkmoot_chain::ChainError> {
        unreachable!()
    }
}

impl folkmoot_chain::Signer for Never {
    fn address(&self, _: &str) -> Result<String, folkmoot_chain::SignerError> {
        unreachable!()
    }
    fn public_key(&self) -> [u8; 33] {
        unreachable!()
    }
    fn sign<'a>(
        &'a self,
        _: &'a [u8],
    ) -> futures::future::BoxFuture<'a, Result<[u8; 64], folkmoot_chain::SignerError>> {
        unreachable!()
    }
}

#[async_trait]
impl folkmoot_chain::Announce for Never {
    async fn signed(&self, _: &folkmoot_chain::Ticket) -> Result<(), String> {
        unreachable!()
    }
    async fn included(&self, _: folkmoot_chain::TxHash) {
        unreachable!()
    }
}

impl folkmoot_daemon::duty::Faults for Never {
    fn reach(&self, _: folkmoot_daemon::duty::Point) -> futures::future::BoxFuture<'_, ()> {
        unreachable!()
    }
}

#[async_trait]
impl folkmoot_daemon::duty::Perform for Never {
    async fn run(
        &self,
        _: &folkmoot_daemon::duty::Context,
        _: &folkmoot_plan::Key,
    ) -> Result<folkmoot_daemon::duty::Done, folkmoot_daemon::duty::DutyError> {
        unreachable!()
    }
}

#[async_trait]
impl folkmoot_hub::Relayer for Never {
    fn signer(&self, _: &str) -> Option<std::sync::Arc<dyn folkmoot_chain::Signer>> {
        unreachable!()
    }
    async fn post(
        &self,
        _: &str,
        _: serde_json::Value,
    ) -> Result<serde_json::Value, folkmoot_commons::Refusal> {
        unreachable!()
    }
}

#[async_trait]
impl folkmoot_journal::Store for Never {
    async fn append(
        &self,
        _: &[folkmoot_journal::Event],
        _: Option<&str>,
    ) -> Result<usize, folkmoot_journal::JournalError> {
        unreachable!()
    }
    async fn entries(
        &self,
        _: u64,
        _: u32,
    ) -> Result<Vec<folkmoot_journal::Entry>, folkmoot_journal::JournalError> {
        unreachable!()
    }
    async fn cursor(&self) -> Result<Option<String>, folkmoot_journal::JournalError> {
        unreachable!()
    }
    async fn save(
        &self,
        _: &str,
        _: u64,
        _: &[folkmoot_journal::Row],
        _: bool,
    ) -> Result<(), folkmoot_journal::JournalError> {
        unreachable!()
    }
    async fn rows(
        &self,
        _: &str,
    ) -> Result<Vec<folkmoot_journal::Row>, folkmoot_journal::JournalError> {
        unreachable!()
    }
}

#[async_trait]
impl folkmoot_pages::Intake for Never {
    async fn ask(
        &self,
        _: &str,
        _: Option<serde_json::Value>,
    ) -> Result<serde_json::Value, folkmoot_pages::Refusal> {
        unreachable!()
    }
    async fn call(
        &self,
        _: &str,
        _: folkmoot_rules::SeatId,
        _: &folkmoot_api::msg::ExecuteMsg,
    ) -> Result<u64, folkmoot_pages::Refusal> {
        unreachable!()
    }
    async fn draft(
        &self,
        _: folkmoot_pages::Call<'_>,
    ) -> Result<serde_json::Value, folkmoot_pages::Refusal> {
        unreachable!()
    }
    async fn send(
        &self,
        _: folkmoot_pages::Call<'_>,
        _: &serde_json::Value,
    ) -> Result<(u64, String), folkmoot_pages::Refusal> {
        unreachable!()
    }
    async fn founder(&self) -> Result<(String, folkmoot_chain::CodeInfo), folkmoot_pages::Refusal> {
        unreachable!()
    }
    async fn found(&self, _: &folkmoot_founding::Founding) -> Result<(), folkmoot_pages::Refusal> {
        unreachable!()
    }
    fn now(&self) -> u64 {
        unreachable!()
    }
}

#[async_trait(?Send)]
impl folkmoot_stories::Host for Never {
    fn setting(&self) -> &folkmoot_stories::Setting {
        unreachable!()
    }
    fn purse(&self) -> &folkmoot_stories::Account {
        unreachable!()
    }
    async fn submit(
        &self,
        _: &folkmoot_stories::Account,
        _: Vec<folkmoot_stories::Message>,
    ) -> Result<folkmoot_stories::Outcome, folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn query(
        &self,
        _: &str,
        _: &folkmoot_api::msg::QueryMsg,
    ) -> Result<serde_json::Value, folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn balance(&self, _: &str) -> Result<u128, folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn now(&self) -> Result<u64, folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn next_block(&self) -> Result<(), folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn advance(&self, _: folkmoot_rules::Seconds) -> Result<(), folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn relay_for(
        &self,
        _: &str,
        _: &folkmoot_stories::Account,
    ) -> Result<(), folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn set_relaying(&self, _: bool) -> Result<(), folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn settle(&self) -> Result<(), folkmoot_stories::HostError> {
        unreachable!()
    }
    async fn carry(
        &self,
        _: &str,
        _: folkmoot_rules::ProposalId,
        _: Vec<folkmoot_api::msg::SignedBallot>,
    ) -> Result<Vec<folkmoot_stories::Carried>, folkmoot_stories::HostError> {
        unreachable!()
    }
}

impl folkmoot_stories::Teller for Never {
    fn tell(&self, _: folkmoot_stories::Step) -> folkmoot_stories::StoryResult<()> {
        unreachable!()
    }
}

impl folkmoot_words::Names for Never {
    fn of_seat(&self, _: &str, _: folkmoot_rules::SeatId) -> Option<&str> {
        unreachable!()
    }
    fn of_address(&self, _: &str, _: &str) -> Option<&str> {
        unreachable!()
    }
}

const _: () = {
    const fn is_unwind_safe<T: std::panic::UnwindSafe + std::panic::RefUnwindSafe>() {}
    is_unwind_safe::<folkmoot_commons::State>();
    is_unwind_safe::<folkmoot_journal::Model>();
    is_unwind_safe::<folkmoot_journal::Need<'_>>();
    is_unwind_safe::<folkmoot_journal::News<'_>>();
};
