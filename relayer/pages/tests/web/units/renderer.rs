//! Rendering on blocking threads.

use std::sync::Arc;
use std::thread;

use folkmoot_pages::internal::poll_on_blocking_threads;
use tokio::sync::Semaphore;

#[tokio::test]
async fn no_step_runs_on_the_async_thread_and_a_waiting_page_holds_no_permit() {
    let threads = Arc::new(Semaphore::new(1));
    let permit = Arc::clone(&threads).acquire_owned().await;
    let page = async move {
        let before = thread::current().id();
        assert_eq!(threads.available_permits(), 0);
        drop(threads.acquire().await);
        [before, thread::current().id()]
    };
    let used = poll_on_blocking_threads(page, permit).await.unwrap();
    assert!(!used.contains(&thread::current().id()));
}
