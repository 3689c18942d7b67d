//! The presales of a showtime or a package.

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
