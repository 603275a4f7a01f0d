//! Tests of single functions and types.

#![cfg(test)]

mod catalog;
mod expectations;
mod narrator;
mod people;
mod steps;
mod time_scale;
