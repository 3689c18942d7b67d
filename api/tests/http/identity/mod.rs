//! Tests of `api/src/identity`, through the router.

pub(crate) mod accounts;
pub(crate) mod audit;
mod given_access;
pub(crate) mod isolation;
pub(crate) mod issuer;
pub(crate) mod limited_roles;
pub(crate) mod openid;
pub(crate) mod operators;
pub(crate) mod owners;
pub(crate) mod passkeys;
pub(crate) mod privacy;
pub(crate) mod roles;
pub(crate) mod second_factor;
