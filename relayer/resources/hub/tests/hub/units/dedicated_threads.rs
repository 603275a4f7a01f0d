//! Running a future on a thread of its own.

use folkmoot_hub::internal::DedicatedThreads;

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn a_future_stays_on_its_thread_and_can_use_the_runtime() {
    let work = async {
        let before = std::thread::current();
        tokio::spawn(tokio::task::yield_now()).await.unwrap();
        (before, std::thread::current())
    };
    let task = tokio::spawn(async { DedicatedThreads::new("dedicated", 1).drive(work).await });
    let (before, after) = task.await.unwrap();
    assert_eq!(before.name(), Some("dedicated"));
    assert_eq!(before.id(), after.id());
}
