//! The one list of health checks, which feeds `/readyz`, `folkmoot doctor`, the metrics and the host's page.
//!
//! Reading the list costs next to nothing. A part that needs time to examine itself does so in the background, and
//! [sets](Checks::set) the result.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

pub use folkmoot_protocol::health::{Level, Report};
use folkmoot_words::Words;

/// A sentence that is worded only when its reader's language and time zone are known.
type Sentence = Arc<dyn Fn(&Words) -> String + Send + Sync>;

/// The result of one check.
#[derive(Clone)]
pub struct Check {
    /// Identifies the check in JSON and metrics. Its title is the message `checkup-NAME`.
    pub name: &'static str,
    /// Decides whether the site is ready.
    pub level: Level,
    found: Sentence,
    remedy: Option<Sentence>,
}

impl Check {
    /// A check that passed.
    pub fn ok(
        name: &'static str,
        found: impl Fn(&Words) -> String + Send + Sync + 'static,
    ) -> Self {
        Self {
            name,
            level: Level::Ok,
            found: Arc::new(found),
            remedy: None,
        }
    }

    /// A problem that leaves the site in service.
    pub fn warning(
        name: &'static str,
        found: impl Fn(&Words) -> String + Send + Sync + 'static,
        remedy: impl Fn(&Words) -> String + Send + Sync + 'static,
    ) -> Self {
        Self {
            name,
            level: Level::Warning,
            found: Arc::new(found),
            remedy: Some(Arc::new(remedy)),
        }
    }

    /// A problem that makes the site unready.
    pub fn failing(
        name: &'static str,
        found: impl Fn(&Words) -> String + Send + Sync + 'static,
        remedy: impl Fn(&Words) -> String + Send + Sync + 'static,
    ) -> Self {
        Self {
            level: Level::Failing,
            ..Self::warning(name, found, remedy)
        }
    }

    /// Returns the heading for the host's page.
    pub fn title(&self, words: &Words) -> String {
        words.term("checkup", self.name)
    }

    /// Words the result for one reader.
    pub fn report(&self, words: &Words) -> Report {
        Report {
            name: self.name.to_owned(),
            level: self.level,
            found: (self.found)(words),
            remedy: self.remedy.as_ref().map(|remedy| remedy(words)),
        }
    }
}

type Probe = Arc<dyn Fn() -> Vec<Check> + Send + Sync>;

/// A list of checks. Clones share it.
#[derive(Clone, Default)]
pub struct Checks(Arc<Mutex<Sources>>);

#[derive(Clone, Default)]
struct Sources {
    probes: BTreeMap<&'static str, Probe>,
    included: Vec<Checks>,
}

impl Checks {
    /// Records a result, in place of any earlier one with its name.
    pub fn set(&self, check: Check) {
        self.watch(check.name, move || check.clone());
    }

    /// Calls `probe` whenever the list is read, so it must only read memory.
    pub fn watch(&self, name: &'static str, probe: impl Fn() -> Check + Send + Sync + 'static) {
        self.watch_all(name, move || vec![probe()]);
    }

    /// Like [`Self::watch`], for any number of results with one name.
    pub fn watch_all(
        &self,
        name: &'static str,
        probe: impl Fn() -> Vec<Check> + Send + Sync + 'static,
    ) {
        self.sources().probes.insert(name, Arc::new(probe));
    }

    /// Also lists the present and future checks of `other`, which must not include this list.
    pub fn include(&self, other: &Self) {
        self.sources().included.push(other.clone());
    }

    /// Returns the current results, the most serious first.
    pub fn list(&self) -> Vec<Check> {
        let sources = self.sources().clone();
        let own = sources.probes.values().flat_map(|probe| probe());
        let included = sources.included.iter().flat_map(Self::list);
        let mut checks: Vec<Check> = own.chain(included).collect();
        checks.sort_by_key(|check| (std::cmp::Reverse(check.level), check.name));
        checks
    }

    fn sources(&self) -> MutexGuard<'_, Sources> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
