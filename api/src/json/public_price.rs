//! The ticket types whose price is open to everybody, which a child's is not. They give a showtime's "from" price, and
//! the type that the shop suggests.

use booking::State;
use booking::catalogue::Showtime;
use booking::catalogue::prices::TicketType;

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
    let (_, default) = showtime.details.prices.tier(tier)?.default_type()?;
    let is_open = |of: &TicketType| is_early_bird(of) && state.quota_left(showtime, &of.id) != Some(0);
    let costs = state.costs_now(showtime, tier, now_ms).filter(|(of, _)| of.id == default.id || is_open(of));
    costs.min_by_key(|(of, cost)| (*cost, of.id != default.id))
}
