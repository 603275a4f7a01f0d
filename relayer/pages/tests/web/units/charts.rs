//! Charts and QR codes.

use cosmwasm_std::Uint256;
use folkmoot_pages::internal::{StepChart, qr_path, round_up};
use qrcodegen::{QrCode, QrCodeEcc};

#[test]
fn the_lines_of_a_qr_code_cover_exactly_its_dark_modules() {
    let code = QrCode::encode_text("https://example.org/join/1#secret", QrCodeEcc::Medium);
    let code = code.unwrap();
    let path = qr_path(&code).replace('h', ",h").replace('m', ",m");
    let rows: Vec<_> = path.split('M').skip(1).collect();
    assert_eq!(rows.len(), code.size().unsigned_abs() as usize);
    for (y, row) in (0..).zip(rows) {
        let mut commands = row.split(',');
        assert_eq!(commands.next().unwrap(), format!("4 {}.5", y + 4));
        let drawn = commands.flat_map(|command| {
            let length = command[1..].trim_end_matches(" 0").parse().unwrap();
            std::iter::repeat_n(command.starts_with('h'), length)
        });
        assert!(drawn.eq((0..code.size()).map(|x| code.get_module(x, y))));
    }
}

#[test]
fn the_top_of_a_chart_is_round_and_even() {
    for (level, top) in [
        (0, 2),
        (3, 4),
        (1_000, 1_000),
        (2_600, 3_000),
        (8_001, 10_000),
    ] {
        assert_eq!(round_up(Uint256::new(level)), Uint256::new(top));
    }
    assert_eq!(round_up(Uint256::MAX), Uint256::MAX);
}

#[test]
fn a_chart_keeps_the_last_level_of_each_column() {
    let levels = [(0, 10), (0, 400), (50, 100)].map(|(at, level)| (at, Uint256::new(level)));
    let chart = StepChart::new(
        String::new(),
        &levels,
        Uint256::new(400),
        100,
        |it| it.to_string(),
        |at| at.to_string(),
    );
    let chart = chart.unwrap();
    assert_eq!(chart.line, "M0 0.0H285V75.0H600");
    assert_eq!(chart.amounts, ["400", "200", "0"]);
}
