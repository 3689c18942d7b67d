//! The ticket types whose price is open to everybody, which a child's is not. They give a showtime's "from" price, and
//! the type that the shop suggests.

use booking::State;
use booking::catalogue::Showtime;
use booking::catalogue::prices::TicketType;
use itertools::Itertools as _;

/// The words for a price that only needs buying early, in the languages of the shop.
const EARLY_WORDS: &str = "early bird earlybird blind super saver advance presale first second third final release tier \
    phase wave ticket tickets price rate frühbucher frühbucherticket frühbucherpreis vorverkauf welle stufe preis erste \
    zweite prévente tarif billet vague première deuxième erken avantajlı dönem bilet ön satış";

/// A quota may be for a group, such as infants, and no list has all of those. So a type with any other word in its name
/// is not advertised.
fn is_early_bird(ticket_type: &TicketType) -> bool {
    let name = ticket_type.name.to_lowercase();
    let is_neutral = |word: &str| word.len() <= 1 || EARLY_WORDS.split(' ').any(|known| known == word);
    ticket_type.quota.is_some()
        && ticket_type.is_for_everybody()
        && ticket_type.min_per_order == 1
        && name.split([' ', '-']).all(is_neutral)
}

/// The cheapest type of a tier that everybody can have now, and its price with fees. `None` if all are hidden.
pub(crate) fn cheapest<'a>(
    state: &State,
    showtime: &'a Showtime,
    tier: u16,
    now_ms: u64,
) -> Option<(&'a TicketType, i64)> {
    let prices = &showtime.details.prices;
    let types = (0_u16..).zip(&prices.tier(tier)?.types);
    let default = prices.tier(tier)?.default_type()?;
    let limited = types.filter(|(_, found)| is_early_bird(found) && state.quota_left(showtime, &found.id) != Some(0));
    let with_cost = |(nth, found)| (found, cost_now(state, showtime, tier, (nth, found), now_ms));
    [default].into_iter().chain(limited).map(with_cost).min_by_key(|(_, price)| *price)
}

fn cost_now(state: &State, showtime: &Showtime, tier: u16, (nth, of): (u16, &TicketType), now_ms: u64) -> i64 {
    showtime.details.prices.ticket_cost(tier, nth, state.price_now(showtime, tier, of, now_ms), false)
}

/// The lowest and highest cost of a single ticket among a tier's types for everybody, if it has any.
pub(crate) fn range(state: &State, showtime: &Showtime, tier: u16, now_ms: u64) -> Option<(i64, i64)> {
    let types = (0_u16..).zip(&showtime.details.prices.tier(tier)?.types).filter(|(_, one)| one.is_for_everybody());
    types.map(|one| cost_now(state, showtime, tier, one, now_ms)).minmax().into_option()
}
