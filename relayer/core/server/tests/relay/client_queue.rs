//! The queue of each client's requests.

use std::net::IpAddr;

use folkmoot_detail::Detail;
use folkmoot_server::internal::MAX_QUEUED;
use folkmoot_server::{ClientQueues, KnownMember};
use futures::FutureExt;

#[test]
fn an_address_waits_only_for_itself_and_is_refused_when_its_queue_is_full() {
    let queues = ClientQueues::default();
    let [flooder, member] = [1, 2].map(|last| Some(IpAddr::from([192, 0, 2, last])));
    let enter = |address| queues.enter(address).now_or_never();
    let turn = enter(flooder).unwrap().unwrap();
    let mut waiting: Vec<_> = (1..MAX_QUEUED)
        .map(|_| Box::pin(queues.enter(flooder)))
        .collect();
    assert!(waiting.iter_mut().all(|one| one.now_or_never().is_none()));
    assert_eq!(
        Detail::from(enter(flooder).unwrap().unwrap_err()),
        "192.0.2.1 has 100 requests waiting, which is the limit"
    );
    assert!(enter(member).unwrap().is_ok());
    let signed_in = queues.enter_as(flooder, Some(KnownMember(1)));
    assert!(signed_in.now_or_never().unwrap().is_ok());
    drop(turn);
    assert!(waiting.remove(0).now_or_never().unwrap().is_ok());
}
