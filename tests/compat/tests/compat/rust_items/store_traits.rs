//! Implements the traits of the relayer's store with the methods that release f30740b required.

use async_trait::async_trait;
use folkmoot_store as store;

use super::traits::Never;

#[async_trait]
impl store::BallotRepository for Never {
    async fn receive(
        &mut self,
        _: store::NewBallot,
        _: u64,
    ) -> Result<store::Received, store::StoreError> {
        unreachable!()
    }
    async fn lookup(
        &mut self,
        _: &store::ReceiptId,
    ) -> Result<Option<store::Ballot>, store::StoreError> {
        unreachable!()
    }
    async fn waiting(&mut self, _: i64, _: u32) -> Result<Vec<store::Waiting>, store::StoreError> {
        unreachable!()
    }
    async fn waiting_for(
        &mut self,
        _: &str,
        _: u64,
        _: u32,
    ) -> Result<Vec<store::Ballot>, store::StoreError> {
        unreachable!()
    }
    async fn waiting_of_seat(
        &mut self,
        _: &str,
        _: u64,
        _: u64,
    ) -> Result<Vec<store::Ballot>, store::StoreError> {
        unreachable!()
    }
    async fn signed(
        &mut self,
        _: &[store::ReceiptId],
        _: &store::SignedTx,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn carried(
        &mut self,
        _: &store::ReceiptId,
        _: &str,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn refused(
        &mut self,
        _: &store::ReceiptId,
        _: &str,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn reopen(&mut self, _: &store::ReceiptId, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn set_back(&mut self, _: u64, _: u64) -> Result<u64, store::StoreError> {
        unreachable!()
    }
    async fn list(
        &mut self,
        _: &store::BallotFilter,
        _: store::PageRequest,
    ) -> Result<store::Page<store::Ballot>, store::StoreError> {
        unreachable!()
    }
    async fn count(&mut self, _: store::BallotState) -> Result<u64, store::StoreError> {
        unreachable!()
    }
    async fn forget(&mut self, _: u64, _: u32) -> Result<u64, store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::CursorRepository for Never {
    async fn next_height(&mut self, _: &str) -> Result<Option<u64>, store::StoreError> {
        unreachable!()
    }
    async fn start(&mut self, _: &str, _: u64) -> Result<bool, store::StoreError> {
        unreachable!()
    }
    async fn advance(&mut self, _: &str, _: u64, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn last_hash(&mut self, _: &str) -> Result<Option<String>, store::StoreError> {
        unreachable!()
    }
    async fn keep_hash(&mut self, _: &str, _: &str) -> Result<(), store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::DutyRepository for Never {
    async fn plan(
        &mut self,
        _: store::NewDuty,
        _: u64,
    ) -> Result<store::Planned, store::StoreError> {
        unreachable!()
    }
    async fn lookup(&mut self, _: &str) -> Result<Option<store::Duty>, store::StoreError> {
        unreachable!()
    }
    async fn due(&mut self, _: u64, _: u32) -> Result<Vec<store::Duty>, store::StoreError> {
        unreachable!()
    }
    async fn next_due(&mut self) -> Result<Option<u64>, store::StoreError> {
        unreachable!()
    }
    async fn claim(&mut self, _: &str, _: u64) -> Result<store::Duty, store::StoreError> {
        unreachable!()
    }
    async fn signed(
        &mut self,
        _: &str,
        _: &store::SignedTx,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn finish(&mut self, _: &str, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn retry(
        &mut self,
        _: &str,
        _: store::Setback<'_>,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn fail(&mut self, _: &str, _: &str, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn reopen(&mut self, _: &str, _: u64, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn list(
        &mut self,
        _: &store::DutyFilter,
        _: store::PageRequest,
    ) -> Result<store::Page<store::Duty>, store::StoreError> {
        unreachable!()
    }
    async fn count(&mut self, _: store::DutyState) -> Result<u64, store::StoreError> {
        unreachable!()
    }
    async fn forget(&mut self, _: u64, _: u32) -> Result<u64, store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::GroupRepository for Never {
    async fn keep(&mut self, _: &store::Group) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn forget(&mut self, _: &str) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn forget_all(&mut self) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn list(
        &mut self,
        _: store::PageRequest,
    ) -> Result<store::Page<store::Group>, store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::OrderRepository for Never {
    async fn receive(&mut self, _: store::NewOrder, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn lookup(
        &mut self,
        _: &store::ReceiptId,
    ) -> Result<Option<store::SignedOrder>, store::StoreError> {
        unreachable!()
    }
    async fn waiting(
        &mut self,
        _: i64,
        _: u32,
    ) -> Result<Vec<store::SignedOrder>, store::StoreError> {
        unreachable!()
    }
    async fn signed(
        &mut self,
        _: &[store::ReceiptId],
        _: &store::SignedTx,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn settle(
        &mut self,
        _: &store::ReceiptId,
        _: store::BallotState,
        _: &str,
        _: u64,
    ) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn set_back(&mut self, _: u64, _: u64) -> Result<u64, store::StoreError> {
        unreachable!()
    }
    async fn forget(&mut self, _: u64, _: u32) -> Result<u64, store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::PaymentRepository for Never {
    async fn signed(&mut self, _: &store::Payment, _: u64) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn signed_in(&mut self, _: &str, _: &str) -> Result<u128, store::StoreError> {
        unreachable!()
    }
    async fn paid(&mut self, _: &str, _: u64) -> Result<Vec<store::Payment>, store::StoreError> {
        unreachable!()
    }
    async fn on_day(&mut self, _: &str, _: u64) -> Result<u128, store::StoreError> {
        unreachable!()
    }
    async fn totals(&mut self) -> Result<Vec<store::Spent>, store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::Store for Never {
    async fn begin(&self) -> Result<Box<dyn store::Repository>, store::StoreError> {
        unreachable!()
    }
    async fn begin_light(&self) -> Result<Box<dyn store::Repository>, store::StoreError> {
        unreachable!()
    }
    async fn read(&self) -> Result<Box<dyn store::Repository>, store::StoreError> {
        unreachable!()
    }
    fn check_room(&self) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn probe(&self) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn bind(&self, _: &str) -> Result<(), store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::Repository for Never {
    fn cursor(&mut self) -> Box<dyn store::CursorRepository + '_> {
        unreachable!()
    }
    fn duties(&mut self) -> Box<dyn store::DutyRepository + '_> {
        unreachable!()
    }
    fn skips(&mut self) -> Box<dyn store::SkipRepository + '_> {
        unreachable!()
    }
    fn ballots(&mut self) -> Box<dyn store::BallotRepository + '_> {
        unreachable!()
    }
    fn orders(&mut self) -> Box<dyn store::OrderRepository + '_> {
        unreachable!()
    }
    fn payments(&mut self) -> Box<dyn store::PaymentRepository + '_> {
        unreachable!()
    }
    fn groups(&mut self) -> Box<dyn store::GroupRepository + '_> {
        unreachable!()
    }
    async fn save(self: Box<Self>) -> Result<(), store::StoreError> {
        unreachable!()
    }
    async fn cancel(self: Box<Self>) -> Result<(), store::StoreError> {
        unreachable!()
    }
}

#[async_trait]
impl store::SkipRepository for Never {
    async fn skip(&mut self, _: &str, _: u64) -> Result<bool, store::StoreError> {
        unreachable!()
    }
    async fn take_up(&mut self, _: &str) -> Result<bool, store::StoreError> {
        unreachable!()
    }
    async fn list(&mut self) -> Result<Vec<String>, store::StoreError> {
        unreachable!()
    }
}
