//! The group's life cycle: its founding, its subgroups and its end.
//!
//! [`group`](crate::state::lifecycle::group) and [`subgroups`](crate::state::lifecycle::subgroups) hold the records. [`founding`] founds this group, and [`create_subgroup`] founds subgroups.
//! [`waiting`] makes a new joint group wait for its voters. [`wind_up`] winds up a group that has [`ended`](crate::state::lifecycle::ended). [`queries`] answers queries.

pub(crate) mod create_subgroup;
pub(crate) mod founding;
pub(crate) mod queries;
pub(crate) mod setting_up;
pub(crate) mod waiting;
pub(crate) mod wind_up;
