//! The terms in which data is classified.

/// How one procedure treats one kind of data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Covered {
    Yes,
    /// With what is left out, and why.
    Partly(&'static str),
    /// With the reason.
    No(&'static str),
}

impl Covered {
    pub const fn is_touched(self) -> bool {
        !matches!(self, Self::No(_))
    }
}

#[derive(Debug, Clone, Copy)]
pub struct Treatment {
    /// Whether a member's download has their part of the data.
    pub export: Covered,
    /// Whether a member's erasure removes their part.
    pub erasure: Covered,
    /// Whether the group's archive takes the data to another host.
    pub archive: Covered,
    /// Whether the host's backup has the data, on SQLite and on PostgreSQL.
    pub backup: Covered,
}

/// Some tables or kinds that are treated alike.
pub type Class<T> = (&'static [T], Treatment);

pub(super) const EVERYWHERE: Treatment = Treatment {
    export: Covered::Yes,
    erasure: Covered::Yes,
    archive: Covered::Yes,
    backup: Covered::Yes,
};

pub(super) const fn only_in_backups(reason: &'static str) -> Treatment {
    Treatment {
        export: Covered::No(reason),
        erasure: Covered::No(reason),
        archive: Covered::No(reason),
        backup: Covered::Yes,
    }
}
