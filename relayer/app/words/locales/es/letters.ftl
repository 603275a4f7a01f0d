## Letters and mail for members who haven't signed in

page-letters = Cartas para imprimir
letters-open = Imprimir cartas
letters-count = { $count ->
        [0] Nadie necesita una carta.
        [one] Una carta. Imprímela o guárdala como PDF.
       *[other] { $count } cartas, cada una en su hoja. Imprímelas o guárdalas en un solo PDF.
    }
letters-add-mailed = Imprimir también para quienes deberían recibirlo por correo ({ $count })
letters-next = Seguir con las cartas restantes ({ $count })
letters-results-reach = Envío de los resultados
letters-due-notice = Algunos miembros necesitan la convocatoria de { $title } en papel
letters-due-results = Algunos miembros necesitan los resultados de { $title } en papel
letters-due-dues = Algunos miembros necesitan una carta impresa sobre sus cuotas
problem-no-letters = Quien organiza una reunión y la secretaría pueden imprimir la convocatoria hasta que empieza, y los resultados durante dos semanas tras firmarse el acta.
notice-unconfirmed = Personas de una lista anterior que no han recibido nada, porque los cargos aún no las han confirmado en Personas: { $count }.
letter-greeting = Hola, { $name }:
letter-results-heading = Resultados de la reunión: { $title }
letter-results = Se ha firmado el acta de la reunión del { $day }. Estos son sus resultados.
letter-dues-heading = Tus cuotas
letter-owed = Debes { $amount }, a { $day }.
letter-rate = Tu cuota es de { $amount } { $every }.
letter-pay-to = Puedes pagar a:
letter-ask-treasurer = Pregunta a la tesorería cómo pagar.
letter-reference = Indica esta referencia en cada pago: { $reference }
letter-paid-already = Si has pagado hace poco, puede que la tesorería aún no lo haya registrado.
letter-mail-footer = Recibes esto porque estás en la lista de miembros de { $group }. Para dejar de recibir estos correos o pedir acceso:
letter-paper-footer = Para recibir estas cartas por correo electrónico o participar en línea, habla con la secretaría.
letter-settings = Correos de { $group }
letter-mail-on = Los miembros reciben las convocatorias y los resultados de las reuniones, y lo que deben. Dejar de recibir estos correos no cambia tu condición de miembro.
letter-mail-off = Ya no recibirás estos correos. La secretaría y la tesorería pueden imprimirte cartas en su lugar.
submit-letter-resume = Volver a recibir estos correos
letter-sign-in-about = Si accedes, también podrás votar en línea y ver tu cuenta. Conservas tu referencia de pago.
submit-letter-sign-in = Pedir acceso
letter-sign-in-asked = El grupo ha recibido tu solicitud. Te llegará una invitación cuando se apruebe.
problem-letter-link = Este enlace está incompleto o tu dirección ha cambiado. Usa el enlace del último correo o habla con la secretaría del grupo.
