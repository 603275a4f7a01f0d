//! Why a file doesn't count as valid.

pub enum Failure {
    /// The check found a fault.
    Invalid(String),
    /// The check couldn't be made, so the file may well be valid.
    NotChecked(String),
}

impl Failure {
    pub fn missing_vote(height: u64) -> Self {
        Self::Invalid(format!(
            "its chain has no such vote in block {height}. Its site forged the vote, or lost it in a restore"
        ))
    }

    /// Puts the file's claim before the reason.
    pub fn about(self, claim: &str) -> Self {
        match self {
            Self::Invalid(reason) => Self::Invalid(format!("{claim}, but {reason}")),
            Self::NotChecked(reason) => Self::NotChecked(format!("{claim}, but {reason}")),
        }
    }
}

impl From<String> for Failure {
    fn from(reason: String) -> Self {
        Self::Invalid(reason)
    }
}
