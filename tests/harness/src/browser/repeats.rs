//! Plays a test again with a member who sends certain forms several times.

use std::cell::RefCell;
use std::collections::BTreeSet;

use reqwest::Method;

use super::Browser;

/// The IDs that the forms of many pages share.
const SHARED_IDS: [&str; 2] = ["review", "call"];

#[derive(Default)]
struct Repeats {
    wanted: Vec<&'static str>,
    accepted: BTreeSet<&'static str>,
    /// The pages that the accepted forms have led to. Their signatures are repeated too.
    next_pages: BTreeSet<String>,
}

thread_local! {
    static REPEATS: RefCell<Repeats> = RefCell::default();
}

impl Repeats {
    fn find(&self, path: &str, form: &str) -> Option<&'static str> {
        let page = path.split(['?', '#']).next().unwrap();
        self.wanted.iter().copied().find(|wanted| {
            if wanted.contains('/') {
                SHARED_IDS.contains(&form) && page.ends_with(wanted)
            } else {
                form.starts_with(wanted)
            }
        })
    }
}

/// Runs a test whose browsers send each of these forms twice at once, and then again from the same page. The test's
/// own assertions then show that the form had its effect once.
///
/// A form is named by the start of its ID, or by the end of its page's path, such as `funding/pay-in`. The test must
/// send it on this thread, and outside any shared set-up.
///
/// # Panics
/// Two sendings get different answers, or the site never accepts one of the forms.
pub fn repeating(forms: &[&'static str], test: impl FnOnce()) {
    REPEATS.set(Repeats {
        wanted: forms.to_vec(),
        ..Repeats::default()
    });
    test();
    let Repeats { accepted, .. } = REPEATS.take();
    let mut missed = forms.to_vec();
    missed.retain(|form| !accepted.contains(form));
    assert!(missed.is_empty(), "these were never accepted: {missed:?}");
}

pub(super) fn is_wanted(path: &str, form: &str) -> bool {
    REPEATS.with_borrow(|repeats| {
        repeats.find(path, form).is_some() || form == "sign" && repeats.next_pages.contains(path)
    })
}

impl Browser {
    /// Returns the answer's status and the target of its redirect.
    async fn send_aside(&self, form: &str, fields: &[(&str, &str)]) -> (u16, Option<String>) {
        let request = self.request(Method::POST, &self.path).form(fields);
        let answer = self.with_cookies(request).send().await.expect(form);
        let location = answer.headers().get("location");
        let location = location.map(|path| path.to_str().unwrap().to_owned());
        (answer.status().as_u16(), location)
    }

    /// Leaves the browser as it was, so that its own sending is one more repeat.
    pub(super) async fn send_repeats(&self, form: &str, fields: &[(&str, &str)]) {
        let send = || self.send_aside(form, fields);
        let (first, second) = tokio::join!(send(), send());
        assert_eq!(first, second, "{form} at {}, twice at once", self.path);
        assert_eq!(first, send().await, "{form} at {}, again", self.path);
        // A form that has saved or prepared something redirects.
        if let (_, Some(next)) = first {
            REPEATS.with_borrow_mut(|repeats| {
                let name = repeats.find(&self.path, form);
                repeats.accepted.extend(name);
                repeats.next_pages.insert(next);
            });
        }
    }
}
