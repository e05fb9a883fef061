//! Tests that the shipped scenarios, run with the seeds in their files, show what their narrations describe.

mod arrivals;
mod basics;
mod beyond;
mod figures;
mod logs;
mod show;
mod steps;
