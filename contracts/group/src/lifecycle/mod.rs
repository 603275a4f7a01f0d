//! The group's life cycle: its founding, its subgroups and its end.
//!
//! [`group`] and [`subgroups`] hold the records. [`founding`] founds this group, and [`create_subgroup`] founds subgroups.
//! [`wind_up`] winds up a group that has [`ended`]. [`queries`] answers queries.

pub(crate) mod create_subgroup;
pub(crate) mod ended;
pub(crate) mod founding;
pub(crate) mod group;
pub(crate) mod queries;
pub(crate) mod setting_up;
pub(crate) mod subgroups;
pub(crate) mod wind_up;
