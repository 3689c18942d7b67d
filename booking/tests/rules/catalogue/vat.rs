//! Which tax is VAT.

use booking::Added;
use booking::catalogue::prices::TaxKind::{Levy, Vat};
use booking::catalogue::prices::{Prices, Tax, vat};
use itertools::iproduct;

fn tax(name: &str) -> Tax {
    Tax { name: name.into(), rate: 700, included: true, on_tickets: true, on_fees: true, kind: Added(None) }
}

#[test]
fn the_word_lists_are_frozen() {
    let released = [
        "vat ust mwst umsatzsteuer mehrwertsteuer tva iva btw kdv moms gst",
        "levy entertainment amusement touris city abgabe vergn lustbarkeit billet eğlence",
    ];
    assert_eq!([vat::VAT_NAMES.join(" "), vat::LEVY_NAMES.join(" ")], released, "closed months depend on these words");
}

#[test]
fn names_are_read_as_released_versions_read_them() {
    for (names, kinds) in [
        (["Duty", "7% MwSt."], [Levy, Vat]),
        (["Duty", "Festival tax"], [Vat, Levy]),
        (["Duty", "City VAT"], [Levy, Vat]),
        (["GST", "VAT"], [Vat, Levy]),
        (["KULTURABGABE", "DPH"], [Levy, Vat]),
        (["Tourist tax", "Eğlence vergisi"], [Levy, Levy]),
        // Both of these guesses are wrong, but closed months contain them.
        (["Kurtaxe", "DPH"], [Vat, Levy]),
        (["EĞLENCE VERGİSİ", "Duty"], [Vat, Levy]),
    ] {
        let found: Vec<_> = vat::with_kinds(&names.map(tax)).iter().map(|tax| *tax.kind).collect();
        assert_eq!(found, kinds.map(Some), "{names:?}");
    }
}

#[test]
fn storing_the_kinds_changes_no_amount() {
    let variants = |rate| {
        let bases = [(true, true), (true, false), (false, true)];
        iproduct!(["VAT", "City levy", "Duty"], bases, [None, Some(Vat), Some(Levy)]).map(
            move |(name, (on_tickets, on_fees), kind)| Tax {
                rate,
                on_tickets,
                on_fees,
                kind: Added(kind),
                ..tax(name)
            },
        )
    };
    for taxes in iproduct!(variants(100), variants(200), variants(400)) {
        let before = Prices { taxes: <[Tax; 3]>::from(taxes).into(), ..Prices::default() };
        let after = Prices { taxes: vat::with_kinds(&before.taxes), ..Prices::default() };
        assert_eq!(vat::with_kinds(&after.taxes), after.taxes);
        for is_fee in [false, true] {
            assert_eq!(after.taxed(10_000, is_fee), before.taxed(10_000, is_fee), "{before:?}");
        }
    }
}
