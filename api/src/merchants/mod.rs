//! Organizations' own Stripe accounts. Deliberately not here: Stripe's formats and its address, which come with the
//! [`Gateway`], and which order is paid to which account (`booking::merchants`).
//!
//! | file | what |
//! |---|---|
//! | `gateway` | what the API needs from Stripe |
//! | `sealing` | keys encrypted for the state, and again when the cluster's secret changes |
//! | `settings` `trial` | what an owner sets up; the test payment |
//! | `method` | how an organization's buyers pay, and how an order was paid |
//! | `webhook` `disputes` | what Stripe reports; disputes for staff |

pub(crate) mod disputes;
pub(crate) mod gateway;
pub(crate) mod method;
pub(crate) mod sealing;
pub(crate) mod settings;
pub(crate) mod trial;
pub(crate) mod webhook;
