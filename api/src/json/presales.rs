//! The presales of a showtime or a package, and whom a showtime is only for.

use booking::State;
use booking::ids::{PackageId, SchemeId, VoucherId};
use booking::selling::presales::{Presale, PresaleGroup};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::time::Time;
use crate::http::problem::Problem;

/// Exactly one of `voucher`, `scheme` and `package`.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Presale)]
pub(crate) struct PresaleJson {
    /// For those who enter this voucher's code. A voucher that only opens a presale needs `unlocks_hidden`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    voucher: Option<VoucherId>,
    /// For the members of this scheme, and for those who join it in the same order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    scheme: Option<SchemeId>,
    /// For those who have a season ticket in this package.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    package: Option<PackageId>,
    from: Time,
    /// Of the scheme or the package. Read only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    name: Option<String>,
}

impl PresaleJson {
    pub(crate) fn all(state: &State, presales: &[Presale]) -> Vec<Self> {
        let json = |presale: &Presale| {
            let empty = Self { voucher: None, scheme: None, package: None, from: Time(presale.from_ms), name: None };
            match presale.group {
                PresaleGroup::Voucher(id) => Self { voucher: Some(id), ..empty },
                PresaleGroup::Scheme(id) => {
                    Self { scheme: Some(id), name: Some(state.scheme_name(id).into()), ..empty }
                }
                PresaleGroup::Package(id) => {
                    Self { package: Some(id), name: Some(state.package_name(id).into()), ..empty }
                }
            }
        };
        presales.iter().map(json).collect()
    }

    pub(crate) fn parse(all: &[Self]) -> Result<Vec<Presale>, Problem> {
        let presale = |(nth, json): (usize, &Self)| {
            let group = match (json.voucher, json.scheme, json.package) {
                (Some(id), None, None) => PresaleGroup::Voucher(id),
                (None, Some(id), None) => PresaleGroup::Scheme(id),
                (None, None, Some(id)) => PresaleGroup::Package(id),
                _ => {
                    let detail = "expected exactly one of voucher, scheme and package";
                    return Err(Problem::malformed("body", &format!("/presales/{nth}"), detail));
                }
            };
            Ok(Presale { group, from_ms: json.from.0 })
        };
        all.iter().enumerate().map(presale).collect()
    }
}

/// Exactly one of `scheme` and `package`.
#[derive(Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Holders)]
pub(crate) struct HoldersJson {
    /// The members of this scheme, and those who join it in the same order.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    scheme: Option<SchemeId>,
    /// The holders of this pass or subscription.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    package: Option<PackageId>,
    /// Of the scheme or the package. Read only.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    name: Option<String>,
}

impl HoldersJson {
    pub(crate) fn all(state: &State, groups: &[PresaleGroup]) -> Vec<Self> {
        let presales: Vec<_> = groups.iter().map(|&group| Presale { group, from_ms: 0 }).collect();
        let json = |PresaleJson { scheme, package, name, .. }| Self { scheme, package, name };
        PresaleJson::all(state, &presales).into_iter().map(json).collect()
    }

    pub(crate) fn parse(all: &[Self]) -> Result<Vec<PresaleGroup>, Problem> {
        let group = |(nth, json): (usize, &Self)| match (json.scheme, json.package) {
            (Some(id), None) => Ok(PresaleGroup::Scheme(id)),
            (None, Some(id)) => Ok(PresaleGroup::Package(id)),
            _ => Err(Problem::malformed("body", &format!("/only_for/{nth}"), "expected either scheme or package")),
        };
        all.iter().enumerate().map(group).collect()
    }
}
