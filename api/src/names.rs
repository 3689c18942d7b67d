//! Normalizes names that people type. The rules compare names letter by letter, the same way on all nodes; so before
//! anything is proposed, a different spelling is replaced with the existing one. Deliberately not here: which spellings
//! mean the same name (`search::names`).

use std::sync::Arc;

use booking::catalogue::ShowtimeDetails;
use booking::plan::Plan;
use booking::prices::Prices;
use search::names::key;

/// A voucher's code in the capitals that codes have, also from a keyboard whose `i` has others. What can be no code stays as it
/// was typed, for the refusal.
pub fn code(typed: &str) -> Box<str> {
    let code = key(typed).to_ascii_uppercase();
    if code.is_ascii() { code.into() } else { typed.trim().into() }
}

/// The number of the section with this id, or else with this name.
pub(crate) fn section(plan: &Plan, wanted: &str) -> Option<u16> {
    let by_id = plan.sections.iter().position(|section| *section.id == *wanted);
    let found = by_id.or_else(|| {
        let wanted = key(wanted);
        let ids = plan.sections.iter().position(|section| key(&section.id) == wanted);
        ids.or_else(|| plan.sections.iter().position(|section| key(&section.name) == wanted))
    });
    found.map(|at| at as u16)
}

/// The id of the price tier with this id, or else with this name.
pub(crate) fn tier(prices: &Prices, wanted: &str) -> Option<Box<str>> {
    let by_id = prices.tiers.iter().find(|tier| *tier.id == *wanted);
    let same = || {
        let wanted = key(wanted);
        prices.tiers.iter().find(|tier| key(&tier.id) == wanted || key(&tier.name) == wanted)
    };
    by_id.or_else(same).map(|tier| tier.id.clone())
}

/// Has price tiers name the plan's categories as the plan does; answers what was written otherwise.
pub(crate) fn settle(details: &mut ShowtimeDetails, plan: &Plan) -> Vec<String> {
    let is_there = |name: &str| plan.categories.iter().any(|category| *category.name == *name);
    let mut warnings = Vec::new();
    if details.prices.tiers.iter().flat_map(|tier| &tier.categories).all(|name| is_there(name)) {
        return warnings;
    }
    let keys: Vec<String> = plan.categories.iter().map(|category| key(&category.name)).collect();
    for (t, tier) in Arc::make_mut(&mut details.prices).tiers.iter_mut().enumerate() {
        let mut settled: Vec<Box<str>> = Vec::new();
        for (c, name) in tier.categories.iter().enumerate() {
            let same = || keys.iter().position(|known| *known == key(name)).and_then(|at| plan.categories.get(at));
            match if is_there(name) { None } else { same() } {
                Some(own) => {
                    warnings.push(format!("/price_tiers/{t}/categories/{c}: {name:?} is read as {:?}", own.name));
                    if !tier.categories.contains(&own.name) && !settled.contains(&own.name) {
                        settled.push(own.name.clone());
                    }
                }
                None => settled.push(name.clone()),
            }
        }
        tier.categories = settled;
    }
    warnings
}
